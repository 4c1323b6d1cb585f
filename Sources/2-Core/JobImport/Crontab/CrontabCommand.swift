/// The last field of a crontab line, split at `%` into command and standard input as cron does.
struct CrontabCommand {
  private(set) var command = ""
  private(set) var input = ""
  private var isCut = false

  init(_ field: String, flavor: CronFlavor) {
    var rest = field.unicodeScalars[...]
    while !isCut, let scalar = rest.popFirst() {
      if scalar == "\\", rest.first == "%" || rest.first == "\\" {
        if flavor == .cronie, rest.first == "\\" { command.unicodeScalars.append(scalar) }
        command.unicodeScalars.append(rest.removeFirst())
      } else if scalar == "%" {
        isCut = true
      } else {
        command.unicodeScalars.append(scalar)
      }
    }
    // In the input, a backslash does not escape another backslash.
    var needsNewline = false
    while var scalar = rest.popFirst() {
      if scalar == "\\", rest.first == "%" {
        scalar = rest.removeFirst()
      } else if scalar == "%" {
        scalar = "\n"
      }
      input.unicodeScalars.append(scalar)
      if scalar != "\\" { needsNewline = scalar != "\n" }
    }
    if needsNewline { input += "\n" }
  }

  /// Returns warnings about behavior that the line's author probably did not expect.
  func notes(shell: String) -> [String] {
    var notes: [String] = []
    let words = command.words
    if isCut {
      notes.append(
        """
        as in cron, an unescaped % ends the command and the rest becomes its standard input; \
        write \\% for a literal percent sign
        """)
    } else if command.hasSuffix("\\") {
      notes.append(
        "as in cron, a trailing backslash does not continue the command on the next line")
    }
    if shell == "/bin/sh",
      let word = words.first(where: { $0 == "source" || $0 == "[[" || $0.hasPrefix("&>") })
    {
      notes.append(
        """
        \(word.cited) requires bash, but the command runs in /bin/sh, as in cron; set \
        SHELL=/bin/bash in the crontab
        """)
    }
    if ["[", "[[", "test", "command"].contains(words.first), words.contains("&&"),
      !words.contains("||")
    {
      notes.append(
        """
        the run counts as failed whenever the test before && is false; to avoid that, write 'if \
        TEST; then COMMAND; fi'
        """)
    }
    return notes
  }
}
