/// One command line of a service (systemd.service(5), "Command lines").
struct ServiceCommand {
  static let settings = "ExecCondition ExecStartPre ExecStart ExecStartPost ExecStop ExecStopPost"
    .words

  private static let maxCount = 256

  let setting: String
  let ignoresFailure: Bool
  /// Whether the command runs as the service manager's user, regardless of `User=`.
  let isPrivileged: Bool
  let program: HostText
  /// Whether the first argument is passed to the program as its own name (`argv[0]`).
  let setsName: Bool
  /// The arguments as written, with each literal `$` doubled if systemd would not expand variables.
  private let arguments: [String]
  /// The arguments as shell words, with variable expansion left to `ShellFunction.runner`.
  private let templates: [String]
  /// The arguments as shell words in which the shell expands `${NAME}`.
  private let words: [String]

  static func all(of unit: inout UnitFile, _ specifiers: Specifiers) throws -> [ServiceCommand] {
    let isStartOnly = unit.flag("PermissionsStartOnly")
    var commands: [ServiceCommand] = []
    for setting in settings {
      do throws(Unimportable) {
        for line in unit.list(setting) {
          for words in try UnitValue.words(line).split(whereSeparator: { $0.raw == ";" }) {
            commands.append(
              try ServiceCommand(
                setting, words.map { $0.raw == "\\;" ? ";" : $0.text }, specifiers,
                isPrivileged: isStartOnly && setting != "ExecStart"))
          }
        }
      } catch {
        throw unit.refusal(setting, error.reason)
      }
    }
    guard commands.count <= maxCount else {
      throw Unimportable("\(unit.name.full) has more than \(maxCount) commands")
    }
    return commands
  }

  private init(_ setting: String, _ line: [String], _ specifiers: Specifiers, isPrivileged: Bool)
    throws(Unimportable)
  {
    let marks = line[0].prefix { "-@:+!|".contains($0) }
    guard !marks.contains("|") else {
      throw Unimportable("the prefix | is not supported; run the command with sh -c")
    }
    program = try specifiers.expand(String(line[0][marks.endIndex...]))
    guard program.literal != "" else { throw Unimportable("the command names no program") }
    (self.setting, ignoresFailure, setsName) = (setting, marks.contains("-"), marks.contains("@"))
    guard !setsName || line.count > 1 else {
      throw Unimportable("the prefix @ requires a name after the program")
    }
    // `!!` has an effect only on kernels without ambient capabilities.
    self.isPrivileged = isPrivileged || marks.contains("+") || marks.count { $0 == "!" } == 1
    arguments = line.dropFirst().map { marks.contains(":") ? Self.escaped($0) : $0 }
    var (templates, words) = ([String](), [String]())
    for argument in arguments {
      templates.append(try specifiers.expand(argument).shellWord)
      words.append(try specifiers.expand(argument, variables: true).shellWord)
    }
    (self.templates, self.words) = (templates, words)
  }

  private static func escaped(_ text: String) -> String { text.parts("$").joined(separator: "$$") }

  var isStop: Bool { setting.hasPrefix("ExecStop") }
  var hasBareProgram: Bool { program.literal?.contains("/") == false }
  var text: String { arguments.joined(separator: " ") }

  /// The variables in `$NAME` arguments, which systemd replaces with the variable's words.
  var splitVariables: [String] {
    arguments.filter { $0.hasPrefix("$") && !$0.hasPrefix("${") && !$0.hasPrefix("$$") }
      .map { String($0.unicodeScalars.dropFirst()) }
  }

  /// The variables in each `${NAME}` that systemd replaces. It does not replace one that contains a
  /// colon.
  var replacedVariables: [String] {
    arguments.flatMap { argument -> [String] in
      var (names, rest) = ([String](), argument.unicodeScalars[...])
      while let scalar = rest.popFirst() {
        guard scalar == "$", rest.popFirst() == "{" else { continue }
        let name = rest.prefix { $0 != "}" && $0 != ":" }
        rest = rest[name.endIndex...]
        if rest.first == "}" { names.append(String(name)) }
      }
      return names
    }
  }

  /// Every name that follows a `$`, including names that a shell started by the command would
  /// expand. Variables that the command itself assigns are excluded.
  var mentionedVariables: Set<String> {
    let isInName = { (scalar: Unicode.Scalar) in scalar.isLetter || scalar.isDigit || scalar == "_"
    }
    let names = text.parts("$").dropFirst().map {
      String($0.unicodeScalars.drop { $0 == "{" }.prefix(while: isInName))
    }
    let assigned = text.parts("=").dropLast().map {
      String(
        String.UnicodeScalarView($0.unicodeScalars.reversed().prefix(while: isInName).reversed()))
    }
    return Set(names).subtracting(assigned)
  }

  /// Returns the command as a line of a simple script.
  func line(after wrapper: [String]) -> String {
    // Use `env` to bypass the shell's built-in echo, test and kill.
    let start = wrapper.isEmpty && hasBareProgram ? ["env"] : wrapper
    return (start + [program.shellWord] + words + (ignoresFailure ? ["|| true"] : []))
      .joined(separator: " ")
  }

  /// The command as a call of `ShellFunction.runner`.
  var call: String {
    let prefix = (ignoresFailure ? "-" : "") + (isPrivileged ? "+" : "")
    let rename = ["bash", "-c", Self.escaped(#"exec -a "$1" "$0" "${@:2}""#).shellWord]
    return
      (["_run", setting, prefix.shellWord] + (setsName ? rename : []) + [program.shellWord]
      + templates).joined(separator: " ")
  }
}
