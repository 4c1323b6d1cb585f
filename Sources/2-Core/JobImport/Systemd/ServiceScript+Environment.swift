/// Translates the environment variables of a service's processes (systemd.exec(5)).
extension ServiceScript {
  private static let ofWorker: Set = ["HOME", "USER", "LOGNAME", "LANG"]
  private static let ofStopCommands: Set = ["SERVICE_RESULT", "EXIT_CODE", "EXIT_STATUS"]
  /// Variables that come from systemd or from a user's session. A job has only the ones that its
  /// script exports.
  private static let ofSystemd = ofStopCommands.union(
    """
    RUNTIME_DIRECTORY STATE_DIRECTORY CACHE_DIRECTORY LOGS_DIRECTORY CONFIGURATION_DIRECTORY \
    CREDENTIALS_DIRECTORY MAINPID MAINPIDFDID MANAGERPID MANAGERPIDFDID PIDFILE LISTEN_FDS LISTEN_PID \
    LISTEN_FDNAMES NOTIFY_SOCKET WATCHDOG_PID WATCHDOG_USEC SYSTEMD_EXEC_PID LOG_NAMESPACE \
    JOURNAL_STREAM MONITOR_SERVICE_RESULT MONITOR_EXIT_CODE MONITOR_EXIT_STATUS MONITOR_INVOCATION_ID \
    MONITOR_UNIT TRIGGER_UNIT TRIGGER_PATH TRIGGER_TIMER_REALTIME_USEC TRIGGER_TIMER_MONOTONIC_USEC \
    REMOTE_ADDR REMOTE_PORT FDSTORE DEBUG_INVOCATION MEMORY_PRESSURE_WATCH MEMORY_PRESSURE_WRITE \
    XDG_RUNTIME_DIR XDG_SEAT XDG_VTNR DBUS_SESSION_BUS_ADDRESS
    """.words)

  /// - Parameter word: the value, as a shell word.
  mutating func export(_ name: String, _ word: String) {
    exported.insert(name)
    preparation.append(
      "export \(name == "PATH" || isUnsafeForRoot(name) ? "_unit_" : "")\(name)=\(word)")
  }

  /// Whether the variable could make the script's own programs load a file that the service's user
  /// controls.
  private func isUnsafeForRoot(_ name: String) -> Bool {
    userSwitch != nil && (name.hasPrefix("LD_") || ["GCONV_PATH", "BASH_ENV"].contains(name))
  }

  mutating func readEnvironment() throws {
    var all: [String: HostText] = [:]
    for word in try unit.list("Environment").flatMap(UnitValue.words) {
      guard let (name, value) = word.text.cut(at: "="), name.isVariableName else {
        notes.append(
          "as in systemd, words in Environment= that are not of the form NAME=value are ignored")
        continue
      }
      all[name] = try specifiers.expand(value)
    }
    for (name, word) in try providedVariables() where all[name] == nil { export(name, word) }
    for (name, value) in all.sorted(by: { $0.key < $1.key }) {
      if let literal = value.literal, !exported.contains(name), !isUnsafeForRoot(name) {
        variables[name] = literal
      } else {
        export(name, value.shellWord)
      }
    }
    try readEnvironmentFiles()
    for command in commands { try checkVariables(of: command) }
  }

  /// Returns the systemd variables that the script can provide, with their values as shell words.
  private mutating func providedVariables() throws -> [(String, String)] {
    var all: [(String, String)] = []
    if userSwitch != nil {
      all += [("USER", 1), ("LOGNAME", 1), ("HOME", 6)].map { ($0, "\"$(_field \($1))\"") }
    }
    if let file = unit.value("PIDFile") {
      let isAbsolute = file.hasPrefix("/") || file.hasPrefix("%")
      all.append(("PIDFILE", try specifiers.expand(isAbsolute ? file : "%t/" + file).shellWord))
    }
    let mentioned = Set(commands.flatMap(\.mentionedVariables))
    // These are set only if used, because programs take INVOCATION_ID as a sign that their output
    // goes to the journal.
    let onDemand = [
      ("INVOCATION_ID", #""$(tr -d - </proc/sys/kernel/random/uuid)""#),
      ("SHELL", "\"$(getent passwd -- \(user.shellWord) | cut -d: -f7)\""),
    ]
    return all + onDemand.filter { mentioned.contains($0.0) }
  }

  private mutating func readEnvironmentFiles() throws {
    for file in unit.list("EnvironmentFile") {
      guard !file.contains(where: "*?[".contains) else {
        throw unit.refusal("EnvironmentFile", "wildcards are not supported; list each file")
      }
      let path = try specifiers.path(String(file.drop { $0 == "-" })).shellWord
      environmentFiles.append((file.hasPrefix("-") ? "-" : "") + path)
      if file.hasPrefix("-") { requireAccess("-Ld \(path)") }
    }
    if !environmentFiles.isEmpty, !runsAsManager {
      notes.append(
        """
        EnvironmentFile= is read as the job's user, so the run fails if \(user) cannot read the \
        file; to start the job as root and read it as root, add ExecStartPre=+/bin/true
        """)
    }
  }

  /// Ensures that no command runs with an empty variable that would have had a value under systemd.
  private mutating func checkVariables(of command: ServiceCommand) throws(Unimportable) {
    let known = exported.union(variables.keys.filter { !$0.hasPrefix("CARILLON_") })
      .union(Self.ofWorker).union(command.isStop ? Self.ofStopCommands : [])
    if let name = command.mentionedVariables.intersection(Self.ofSystemd).subtracting(known).min() {
      throw unit.refusal(
        command.setting,
        "the command uses $\(name), which would not be set in the job; set it with Environment=")
    }
    for name in command.splitVariables where !name.isVariableName {
      notes.append(
        """
        as in systemd, \(("$" + name).cited) is not a valid variable, so the argument is \
        dropped; write ${NAME} instead
        """
      )
    }
    if let name = command.replacedVariables.first(where: { !$0.isVariableName }) {
      throw unit.refusal(
        command.setting,
        """
        systemd replaces \("${\(name)}".cited) with an empty string; write $$ for a literal \
        dollar sign
        """)
    }
    // The variables that the files set are known only on the host.
    guard environmentFiles.isEmpty else { return }
    // The value may have come from the service manager's environment, or may come from one of the
    // job's secrets.
    for name in Set(command.replacedVariables).subtracting(known).sorted() {
      let advice = "set it with Environment=, or give the job a variable or secret of that name"
      notes.append(
        """
        \(command.setting)= uses ${\(name)}, which the unit does not set, so the run fails \
        until you \(advice)
        """)
      preparation.append("[ \"${\(name)+set}\" ] || " + failure("\(name) is not set: \(advice)"))
      exported.insert(name)
    }
    for name in command.splitVariables where name.isVariableName && !known.contains(name) {
      notes.append(
        "the unit does not set $\(name), so that argument of \(command.setting)= is dropped")
    }
  }
}
