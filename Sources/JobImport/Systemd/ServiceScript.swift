/// The commands of a service (systemd.service(5)) as a script for /bin/sh.
struct ServiceScript {
  private static let conditions = [
    "ConditionPathExists": "-e", "ConditionPathIsDirectory": "-d", "ConditionFileNotEmpty": "-s",
    "ConditionFileIsExecutable": "-x", "ConditionPathIsSymbolicLink": "-L",
  ]

  /// The shell's `.` would run what such a file has after a blank or a `$`.
  private static let environmentReader = #"""
    read_environment() {
      while read -r _line || [ -n "$_line" ]; do
        _name=${_line%%=*} _value=${_line#*=}
        _name=${_name%"${_name##*[![:space:]]}"} _value=${_value#"${_value%%[![:space:]]*}"}
        _value=${_value%"${_value##*[![:space:]]}"}
        case $_name in '' | "$_line" | [0-9]* | *[!A-Za-z0-9_]*) continue ;; esac
        case $_value in
          *\\* | \"*\"?* | \'*\'?*) ;;
          \"*\" | \'*\') _value=${_value#?}; export "$_name=${_value%?}"; continue ;;
          '' | [!\"\']*) export "$_name=$_value"; continue ;;
        esac
        echo "$1: write $_name on one line, without backslashes or inner quotes" >&2
        exit 78
      done <"$1"
    }
    """#

  let specifiers: Specifiers
  /// Whether the prefix `+` would change nothing.
  let runsAsManager: Bool
  var variables: [String: String] = [:]
  var lines: [String] = []
  private(set) var notes: [String] = []
  private var wrapper: [String] = []
  private var splitsVariables = false

  init(specifiers: Specifiers, runsAsManager: Bool) {
    (self.specifiers, self.runsAsManager) = (specifiers, runsAsManager)
  }

  var text: String {
    ((lines.count > 1 || splitsVariables ? ["set -ef"] : []) + lines).joined(separator: "\n")
  }

  mutating func addConditions(of unit: inout UnitFile) throws {
    var alternatives: [String] = []
    for (key, value) in unit.list(of: Array(Self.conditions.keys)) {
      let marks = value.prefix { "|! ".contains($0) }
      let path = try specifiers.expand(String(value[marks.endIndex...])).shellWord
      let test = "[ \(marks.contains("!") ? "! " : "")\(Self.conditions[key] ?? "") \(path) ]"
      if marks.contains("|") {
        alternatives.append(test)
      } else {
        lines.append("\(test) || exit 0")
      }
    }
    if !alternatives.isEmpty { lines.append((alternatives + ["exit 0"]).joined(separator: " || ")) }
  }

  mutating func addEnvironment(of unit: inout UnitFile) throws {
    var all: [String: HostText] = [:]
    for word in try unit.list("Environment").flatMap(UnitValue.words) {
      guard let (name, value) = word.text.cut(at: "="), name.isVariableName else {
        notes.append("as in systemd, a word of Environment= that is not NAME=value is ignored")
        continue
      }
      all[name] = try specifiers.expand(value)
    }
    for (name, value) in all.sorted(by: { $0.key < $1.key }) {
      variables[name] = value.literal
      if value.literal == nil { lines.append("export \(name)=\(value.shellWord)") }
    }
    let files = unit.list("EnvironmentFile")
    guard !files.isEmpty else { return }
    lines.append(Self.environmentReader)
    for file in files {
      guard !file.contains(where: "*?[".contains) else {
        throw Unimportable("EnvironmentFile= has a wildcard; name each file")
      }
      let path = try specifiers.expand(String(file.drop { $0 == "-" })).shellWord
      lines.append((file.hasPrefix("-") ? "[ ! -e \(path) ] || " : "") + "read_environment \(path)")
    }
    if !runsAsManager {
      notes.append("EnvironmentFile= is read as the job's user, and not as root")
    }
  }

  /// Returns the directory in which the job starts, which is empty for the user's home.
  mutating func addDirectory(_ value: String) throws -> String {
    let name = String(value.drop { $0 == "-" })
    if name == "~" { return "" }
    let path = try specifiers.expand(name)
    if let literal = path.literal, name == value { return literal }
    lines.append("cd \(path.shellWord)" + (name == value ? "" : " 2>/dev/null || true"))
    return "/"
  }

  mutating func addCommands(of unit: inout UnitFile) throws {
    if let mask = unit.value("UMask") { lines.append("umask \(mask.shellWord)") }
    if let level = unit.value("Nice") { wrapper += ["nice", "-n", level.shellWord] }
    let disk = [("-c", "IOSchedulingClass"), ("-n", "IOSchedulingPriority")].flatMap { flag, key in
      unit.value(key).map { [flag, $0.shellWord] } ?? []
    }
    if !disk.isEmpty { wrapper += ["ionice", "-t"] + disk }
    let cleanup = try commands("ExecStopPost", &unit)
    if !cleanup.isEmpty { lines.append("trap \(cleanup.joined(separator: "; ").shellWord) EXIT") }
    let statuses = unit.list("SuccessExitStatus").flatMap(\.words)
    for name in statuses where name.number == nil {
      notes.append("SuccessExitStatus= \(name.cited) is left out; write its number")
    }
    let accepted = statuses.filter { $0.number != nil }.joined(separator: "|")
    let main = try commands(
      "ExecStart", &unit, or: accepted.isEmpty ? nil : "case $? in \(accepted)) ;; *) exit ;; esac")
    guard !main.isEmpty else { throw Unimportable("\(unit.name.full) has no ExecStart=") }
    let tests = try commands("ExecCondition", &unit, or: "exit $(($? == 255))")
    let before = try commands("ExecStartPre", &unit)
    let after = try commands("ExecStartPost", &unit) + commands("ExecStop", &unit)
    lines += tests + before + main + after
  }

  /// - Parameter fallback: what runs if a command fails.
  private mutating func commands(
    _ key: String, _ unit: inout UnitFile, or fallback: String? = nil
  ) throws -> [String] {
    do {
      return try unit.list(key).flatMap { try UnitValue.words($0).split { $0.raw == ";" } }.map {
        words in
        try command(words.map { $0.raw == "\\;" ? ";" : $0.text }, or: fallback)
      }
    } catch let error as Unimportable {
      throw Unimportable("\(key)= of \(unit.name.full): \(error.reason)")
    }
  }

  private mutating func command(_ words: [String], or fallback: String?) throws -> String {
    let marks = words[0].prefix { "-@:+!|".contains($0) }
    let program = try specifiers.expand(String(words[0][marks.endIndex...]))
    guard program.literal != "", !marks.contains("|") else {
      throw Unimportable("it names no program")
    }
    guard runsAsManager || !marks.contains("+") && marks.count(where: { $0 == "!" }) != 1 else {
      throw Unimportable("the prefixes + and ! run a command as root, and a job has one user")
    }
    var result = wrapper
    if marks.contains("@") {
      result += ["bash", "-c", #"exec -a "$1" "$0" "${@:2}""#.shellWord]
    } else if wrapper.isEmpty, program.literal?.contains("/") == false {
      // The shell has its own echo, test and kill.
      result.append("env")
    }
    result.append(program.shellWord)
    for word in words.dropFirst() {
      let name = String(word.dropFirst())
      if marks.contains(":") || !word.hasPrefix("$") || name.hasPrefix("{") || name.hasPrefix("$") {
        result.append(try specifiers.expand(word, variables: !marks.contains(":")).shellWord)
      } else if !name.isVariableName {
        notes.append(
          "as in systemd, \(word.cited) is no variable and gives no argument; write ${NAME}")
      } else if let value = variables[name], value.unicodeScalars.contains(where: \.isQuote) {
        // Systemd respects quotes within the value, and the shell does not.
        result += try UnitValue.words(value).map(\.text.shellWord)
      } else {
        splitsVariables = true
        result.append(word)
      }
    }
    if let fallback = marks.contains("-") ? "true" : fallback { result += ["||", fallback] }
    return result.joined(separator: " ")
  }
}
