import Messages
import Units

/// Converts a service (systemd.service(5)) to a /bin/sh script and the fields of the job that runs
/// it.
///
/// A service that only runs commands one after another becomes a simple script, often of one line.
/// Any other service gets `ShellFunction.runner`, which supervises each command.
///
/// The script's text, including its error messages, is the job's command. If that text changes, a
/// repeated import reports and updates every affected job.
struct ServiceScript {
  static let path = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin"
  /// The maximum `kill_grace` of a job.
  private static let maxGraceSeconds: Int64 = 3_600

  var unit: UnitFile
  let specifiers: Specifiers
  /// The user who owns the unit (`systemctl --user`), or nil for a system unit.
  let owner: String?
  let commands: [ServiceCommand]
  var notes: [String] = []

  /// The user that the commands run as.
  var user = ""
  /// If set, the job runs as root, and this command prefix makes a command run as `user`.
  var userSwitch: String?
  /// The job's variables.
  var variables = ["PATH": Self.path]
  /// The variables that the script sets.
  var exported: Set<String> = []
  var environmentFiles: [String] = []
  /// The lines before the first command.
  var preparation: [String] = []
  var functions: Set<ShellFunction> = []
  /// The directory in which the job starts. Empty means the user's home directory.
  var directory = "/"
  /// A command that changes the directory, if the job cannot start there directly.
  var directoryChange: (command: String, isOptional: Bool)?
  var runtimeDirectories: [String] = []
  var redirections: [String] = []
  var wrapper: [String] = []

  private let restarts: Bool
  private let accepted: ExitStatuses
  private let type: String
  private let waitsForBackground: Bool
  private let keepsBackground: Bool
  private let signal: String
  /// `TimeoutStopSec=`, if the unit sets it.
  private let stopSeconds: Int64?

  /// - Parameter restarts: whether the job has retries.
  init(_ service: UnitFile, owner: String?, restarts: Bool) throws {
    var unit = service
    (self.owner, self.restarts) = (owner, restarts)
    specifiers = Specifiers(unit.name, owner: owner)
    commands = try ServiceCommand.all(of: &unit, specifiers)
    accepted = try ExitStatuses("SuccessExitStatus", of: &unit)
    type = unit.value("Type") ?? "simple"
    waitsForBackground = unit.value("ExitType") == "cgroup" || type == "forking"
    keepsBackground = ["process", "none"].contains(unit.value("KillMode")) && !waitsForBackground
    signal = ExitStatuses.signalName(unit.value("KillSignal") ?? "TERM")
    stopSeconds = try unit.value("TimeoutStopSec", "TimeoutSec").map {
      try UnitValue.seconds($0).flatMap { $0 > 0 ? $0 : nil } ?? Self.maxGraceSeconds
    }
    self.unit = unit
  }

  mutating func read(timer: inout UnitFile, bootDelay: Int64) throws {
    // `systemctl --user` needs these variables to find the service manager, which the dependency
    // checks also do.
    if owner != nil {
      export("XDG_RUNTIME_DIR", try specifiers.expand("%t").shellWord)
      export("DBUS_SESSION_BUS_ADDRESS", #""unix:path=$XDG_RUNTIME_DIR/bus""#)
    }
    try readRedirections()
    try readUser()
    if bootDelay > 0 {
      let origin =
        restarts ? "$CARILLON_ORIGIN$CARILLON_ATTEMPT\" != BOOT1" : "$CARILLON_ORIGIN\" != BOOT"
      preparation.append("[ \"\(origin) ] || sleep \(bootDelay)")
    }
    let start = preparation.count
    try addConditions(of: &timer)
    try addDependencies()
    var service = unit
    try addConditions(of: &service)
    unit = service
    try addDirectories()
    try readWorkingDirectory(mayBeMissing: preparation.count > start)
    try readEnvironment()
    try readPriorities()
    try checkLifecycle()
  }

  func apply(to job: inout Job) {
    job.user = userSwitch == nil ? user : "root"
    job.directory = directory
    job.environment = variables.sorted(by: <).map { Label($0.key, $0.value) }
    (job.waitForBackground, job.keepBackground) = (waitsForBackground, keepsBackground)
    if isSupervised {
      job.command = supervisedText
      job.timeouts?.killGrace = .seconds((stopLimit + 5) * stopSteps)
    } else {
      job.command = simpleText
      job.timeouts?.killGrace = .seconds(stopLimit)
      job.successExitCodes = accepted.codes
    }
  }

  /// Whether the job sees the host's files as the service manager did.
  var runsAsManager: Bool { userSwitch != nil || user == owner ?? "root" }

  /// Returns a command that fails the run.
  mutating func failure(_ message: String) -> String {
    functions.insert(restarts ? .failWithoutRetry : .fail)
    return "_fail \(message.shellWord)"
  }

  mutating func use(_ used: [ShellFunction]) {
    functions.formUnion(used + (used.isEmpty ? [] : [restarts ? .failWithoutRetry : .fail]))
  }

  private mutating func checkLifecycle() throws(Unimportable) {
    guard has("ExecStart") else { throw Unimportable("\(unit.name.full) has no ExecStart=") }
    guard ["oneshot", "simple", "exec", "idle", "forking"].contains(type) else {
      throw unit.refusal("Type", "a job cannot supervise a service of type \(type.cited)")
    }
    guard ["TERM", "INT", "HUP", "QUIT", "KILL", "USR1", "USR2"].contains(signal) else {
      throw unit.refusal("KillSignal", "the signal \(signal.cited) is not supported")
    }
    if has("ExecStartPost"), type != "oneshot", type != "forking" {
      throw unit.refusal(
        "ExecStartPost",
        """
        systemd runs this command at the same time as ExecStart=; set Type=oneshot to run it \
        afterwards
        """)
    }
    let cleanup = commands.first(where: \.isStop)?.setting
    if waitsForBackground,
      let key = cleanup ?? runtimeDirectories.first.map({ _ in "RuntimeDirectory" })
    {
      throw unit.refusal(
        key,
        """
        a job cannot perform this cleanup once its background processes have exited; run the program \
        in the foreground
        """)
    }
    let isTimed = unit.peek("TimeoutStartSec") ?? unit.peek("TimeoutSec")
    if type == "oneshot", isTimed != nil, commands.count(where: { !$0.isStop }) > 1 {
      notes.append(
        "TimeoutStartSec= limits the total time of all commands, not each command separately")
    }
  }

  private func has(_ setting: String) -> Bool { commands.contains { $0.setting == setting } }

  // MARK: The text

  private var isSupervised: Bool {
    let isAlone = commands.count == 1 && preparation.isEmpty && directoryChange == nil
    // The script's own programs must not depend on the service's PATH.
    let needsOwnPath =
      (variables["PATH"] != Self.path || exported.contains("PATH"))
      && (!preparation.isEmpty || !wrapper.isEmpty || commands.contains(where: \.hasBareProgram))
    let needsRunner = commands.contains {
      $0.isStop || $0.setting == "ExecCondition" || $0.setsName || !$0.splitVariables.isEmpty
    }
    // The job's success exit codes would also apply to a failure of the script itself, and cannot
    // make the script continue.
    let judgesStatuses = accepted.hasSignals || !accepted.codes.isEmpty && !isAlone
    return needsRunner || needsOwnPath || judgesStatuses || userSwitch != nil
      || !(environmentFiles + runtimeDirectories + redirections).isEmpty
      || directoryChange?.isOptional == true || unit.peek("TimeoutStopSec") != nil
      || signal != "TERM"
  }

  /// The number of steps after SIGTERM: the running command and each cleanup command. Each may take
  /// `stopLimit` seconds.
  private var stopSteps: Int64 { Int64(commands.count(where: \.isStop)) + 1 }
  private var stopLimit: Int64 { min(stopSeconds ?? 90, Self.maxGraceSeconds / stopSteps - 5) }

  private var simpleText: String {
    let lines =
      (directoryChange.map { [$0.command] } ?? []) + commands.map { $0.line(after: wrapper) }
    let body = preparation + (lines.count > 1 ? ["set -e"] : []) + lines
    return functions.isEmpty ? body.joined(separator: "\n") : script(body, [], functions)
  }

  private var supervisedText: String {
    func chain(_ settings: String...) -> [String] {
      commands.filter { settings.contains($0.setting) }.map(\.call)
    }
    func joined(_ calls: [String]) -> [String] {
      calls.isEmpty ? [] : [calls.joined(separator: " &&\n    ")]
    }
    let start = chain("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost")
    let skip =
      has("ExecCondition")
      ? [#"[ "$_result" != exec-condition ] || "# + ShellFunction.reportSkip] : []
    let end: [String] = joined(start + ["_stop"]) + skip + ["_finish"]
    let body =
      ["export _unit_PATH=\"$PATH\" PATH=\(Self.path)"] + preparation + ["trap _interrupt TERM"]
      + end
    var cleanup = joined(chain("ExecStopPost")) + runtimeDirectories.map { "rm -rf \($0)" }
    if !cleanup.isEmpty, !keepsBackground { cleanup.insert("_terminate", at: 0) }
    let change = directoryChange.map {
      $0.command + ($0.isOptional ? " 2>/dev/null; " : " || exit 200; ")
    }
    let shell = ["/bin/sh", "-c", ((change ?? "") + #"eval "$_code""#).shellWord]
    let launch =
      (wrapper.isEmpty ? [] : [#"set -- "$@" "# + wrapper.joined(separator: " ")])
      + (userSwitch.map { [#"case $_prefix in *+*) ;; *) set -- "$@" \#($0) ;; esac"#] } ?? [])
      + [
        "export _code",
        ([#"exec "$@""#] + shell + ["</dev/null"] + redirections).joined(separator: " "),
      ]
    let settings = [
      "_result=success _exit=0 _signal=\(signal) _stop_seconds=\(stopLimit)",
      // systemd uses ExecStop= to stop a running command, unless the service is still starting.
      "_stoppable=\(type == "oneshot" ? "none" : "ExecStart")",
      "_accepted=" + accepted.codes.map { "\($0)" }.joined(separator: " ").shellWord,
      "_files=" + environmentFiles.joined(separator: "'\n'"),
    ]
    let definitions = [
      Self.function("_stop", ["trap '' TERM"] + joined(chain("ExecStop"))),
      Self.function("_stop_post", cleanup.isEmpty ? [":"] : cleanup),
      Self.function("_launch", launch),
    ]
    return script(body, definitions + settings, functions.union([.runner]))
  }

  /// Assembles the script. The service's own lines come first, because they are what a reader looks
  /// for.
  private func script(_ body: [String], _ definitions: [String], _ used: Set<ShellFunction>)
    -> String
  {
    // Job lists show the last line of a script.
    let start = "_service # " + unit.name.full.parts("\n")[0]
    let library = ShellFunction.allCases.filter(used.contains).map(\.text)
    return ([Self.function("_service", body)] + definitions + library + [start])
      .joined(separator: "\n")
  }

  private static func function(_ name: String, _ lines: [String]) -> String {
    (["\(name)() {"] + lines.map { "  " + $0 } + ["}"]).joined(separator: "\n")
  }
}
