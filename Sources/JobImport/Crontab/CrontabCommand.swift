/// The last field of a crontab's line, split at `%` as cron does it.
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
    // In the input, a backslash does not escape another one.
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

  /// What its author probably did not expect.
  func notes(shell: String) -> [String] {
    var notes: [String] = []
    let words = command.words
    if isCut {
      notes.append(
        "as in cron, % ends the command and the rest is its input; \\% is a percent sign")
    } else if command.hasSuffix("\\") {
      notes.append("as in cron, a backslash does not continue the line")
    }
    if shell == "/bin/sh",
      let word = words.first(where: { $0 == "source" || $0 == "[[" || $0.hasPrefix("&>") })
    {
      notes.append(
        "\(word.cited) needs bash, and as in cron the shell is /bin/sh; set SHELL=/bin/bash")
    }
    if ["[", "[[", "test", "command"].contains(words.first), words.contains("&&"),
      !words.contains("||")
    {
      notes.append(
        "where its test is false the run counts as failed; 'if TEST; then COMMAND; fi' avoids that")
    }
    return notes
  }
}
