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
    if words.contains(where: { $0.fileName == "anacron" }), words.contains("||") {
      notes.append(
        """
        while anacron is installed on the host, this line succeeds without doing anything; to move \
        the work too, import the directory that the line names, and stop anacron from running it
        """)
    }
    return notes
  }

  /// Decides whether the run waits for the commands that the line starts with `&`. Cron mails their
  /// output, which takes a run that waits. But a daemon would keep such a run from ever ending.
  func background(atBoot: Bool) -> (waits: Bool, note: String?) {
    let text = ShellText(command)
    guard text.background.exists else { return (false, nil) }
    let signs = "nohup setsid pgrep pidof ps".words
    let isDaemon = atBoot || text.commands.joined().contains { signs.contains($0.fileName) }
    let waits = text.background.hasOutput && !isDaemon
    let effect =
      waits
      ? """
      the run waits for it, so that its output is still mailed; if it is a daemon, redirect its \
      output and its errors to a file
      """
      : text.background.hasOutput
        ? "unlike in cron, its output is lost" : "the run succeeds at once"
    return (
      waits,
      """
      the exit code of the background command is ignored, as in cron, and \(effect). To be notified \
      when the command fails, remove the &
      """
    )
  }
}
