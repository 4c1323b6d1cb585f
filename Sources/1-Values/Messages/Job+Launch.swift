import Units

extension Job {
  /// The value of `schedule` that means `at_boot`.
  public static let bootSchedule = "@reboot"

  public var isCommand: Bool { !command.isEmpty }

  var moduleFunction: HandlerFunction? {
    module.isEmpty ? nil : HandlerFunction(named: handler) ?? HandlerFunction(defaultOf: handler)
  }

  /// Whether the handler names a function of a module.
  public var runsFunction: Bool { moduleFunction != nil }
  /// Whether the handler names a JavaScript or TypeScript function of a module.
  public var runsJavaScript: Bool { moduleFunction?.runtime ?? .python != .python }
  /// Whether an application has applied the job through a library.
  public var isSetByCode: Bool { labels.contains { $0.key == "set-by-code" } }

  /// Whether `stopOnError` applies to the command, because a POSIX shell runs it.
  public var runsInShell: Bool {
    let shells: [Substring] = ["sh", "ash", "bash", "dash", "ksh", "ksh93", "mksh", "yash", "zsh"]
    return isCommand && !command.utf8.starts(with: "#!".utf8) && launcher != "http"
      && shells.contains(shell.split(separator: "/").last ?? "sh")
  }

  /// Whether `stopOnError` could stop the command halfway. It is true in case of doubt.
  public var hasSeveralStatements: Bool { runsInShell && ShellSyntax(command).hasSeveralStatements }
  public var hasPipeline: Bool { runsInShell && ShellSyntax(command).hasPipeline }

  /// Whether `stopOnError` applies to the command in machine version 12, which requires several lines.
  public var hasShellLines: Bool {
    runsInShell && command.utf8.split(separator: 0x0A).count { $0.contains { $0 > 0x20 } } > 1
  }

  /// The settings for starting the job's process, or nil if the job has none.
  public var launch: Launch? {
    var launch = Launch(copying: self)
    if !isCommand { (launch.shell, launch.input) = ("", "") }
    return launch == Launch() ? nil : launch
  }
}

extension Execution {
  /// Whether the running attempt cannot end by itself, so that it can be abandoned without `force`.
  public var isStranded: Bool { workerLostTime != nil || !stopError.isEmpty }
}

/// Converts a reference to and from its text form: `NAME`, `NAME=VARIABLE`, `NAME=file:VARIABLE` or
/// `NAME=fd:5`.
extension SecretReference {
  public static let textForms = "NAME, NAME=VARIABLE, NAME=file:VARIABLE or NAME=fd:5"

  public init?(text: String) {
    let sides = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
    guard !sides.contains("") else { return nil }
    self.init(name: String(sides[0]))
    guard sides.count == 2 else { return }
    let parts = sides[1].split(separator: ":", maxSplits: 1, omittingEmptySubsequences: false)
    let value = String(parts[parts.count - 1])
    switch (parts.count == 1 ? "env" : parts[0], UInt32(value)) {
    case ("env", _): delivery = .environment(value)
    case ("file", _): delivery = .file(value)
    case ("fd", let number?): delivery = .descriptor(number)
    default: return nil
    }
  }

  public var text: String {
    switch delivery {
    case nil: name
    case .environment(let variable): "\(name)=\(variable.contains(":") ? "env:" : "")\(variable)"
    case .file(let variable): "\(name)=file:\(variable)"
    case .descriptor(let number): "\(name)=fd:\(number)"
    }
  }
}
