internal import Definitions
internal import MessageSchema
internal import Messages
internal import StateMachine

extension LaunchRule {
  private static func replacement(forKey key: String) -> String {
    [Job.typeName, FlowStep.typeName].lazy.compactMap {
      Schema.api[$0]?.replacement(forDeleted: key)
    }.first ?? FlowStep.undoesAllAdvice
  }

  private static func sentence(aboutKeptKeys text: String) -> String {
    let lines = text.split(separator: "\n").map {
      $0.split(separator: "\t", omittingEmptySubsequences: false)
    }
    let keys = lines.dropFirst().filter { $0.count == 3 }
    let listed = keys.prefix(12).map {
      "\($0[1]): \($0[2])" + ($0[0].isEmpty ? "" : " on step '\($0[0])'")
    }
    let skips = keys.contains { $0[1] == "when" || $0[1] == "condition" }
    let needsAdvice = """
      . A clusterctl or library of release 0.6.0 does not send 'needs: []'. For the listed order, \
      remove these keys again after one apply
      """
    return """
      job '\(lines.first?.first ?? "")' has keys from the upgrade that keep its behaviour, and this \
      definition omits them: add \(listed.joined(separator: ", "))\
      \(keys.count > listed.count ? " and the others that 'clusterctl job export' shows" : ""). To \
      change that behaviour, give a key another value\
      \(skips ? ", or give a step that should run after a success 'when: success'" : "")\
      \(keys.contains { $0[1] == "needs" } ? needsAdvice : "")
      """
  }

  func sentence(about text: String) -> String {
    switch self {
    case .nul: "text must not contain a NUL character"
    case .blank: "the value must not be blank"
    case .relativePath:
      """
      \(text) is not an absolute path: it must start with '/', and '~' and variables are not \
      expanded
      """
    case .indirectPath:
      """
      invalid path \(text): it must not be the root directory or have '.' or '..' as a \
      component; use a path such as '/srv/backup'
      """
    case .variableName:
      "invalid variable name \(text): must be 1 to 255 bytes, without '=' or control characters"
    case .reservedVariable:
      "variable \(text) uses the prefix CARILLON_, which is reserved for the worker: rename it"
    case .userName:
      "invalid user name \(text): use up to 64 letters, digits and '._-@$', such as 'www-data'"
    case .nestedSecret:
      """
      the file for secret \(text) would have the same path as another secret's directory: pass \
      one of them in a variable instead
      """
    case .keepsAndWaitsForBackground:
      "a job cannot both keep its background processes and wait for them: turn one of the two off "
        + "(--no-keep-background or --no-wait-for-background)"
    case .keepsBackgroundInSandbox:
      "background processes cannot outlive a sandbox: use --no-keep-background or --isolation host"
    case .keepsBackgroundWithoutCommand:
      "only a command can keep background processes: give the job a command, or use "
        + "--no-keep-background"
    case .rebootWithoutCommand:
      "only a command can expect a reboot: in a flow, set expectReboot on the step that reboots"
    case .rebootWithLauncher:
      "the cluster cannot see a reboot through the launcher \(text): add the machine with "
        + "'clusterctl host add', and select it with --on instead"
    case .parameterIsVariable:
      "parameter \(text) is also set by the job's environment or by a secret: rename one of the two"
    case .stepPayloadHidesParameters:
      "the payload of step \(text) must be a JSON object, because the job has parameters"
    case .listenerSchemaWithoutParameters:
      """
      a listener can have a payload schema only to define parameters: mark a property with \
      "x-variable": true, or give the schema to the event type
      """
    case .launcherName:
      "invalid launcher name \(text): use up to 48 characters (a-z, 0-9, '-' and '_'), such as 'ssh'"
    case .launcherWithoutCommand:
      "a launcher runs only commands: give the job a command, or remove the launcher (--via '')"
    case .launcherConflict:
      "a job with a launcher cannot set \(text), which applies only on the worker's host: remove one"
    case .launcherVariable:
      "a launcher cannot pass on the variable \(text): use letters, digits and '_', such as DB_HOST"
    case .launcherOptionName:
      "invalid option name \(text): use up to 64 characters (a-z, 0-9 and '_'), such as 'host_key'"
    case .optionsWithoutLauncher:
      "the job has no launcher: name one (--via), or remove the options (--no-launcher-options)"
    case .reuseWithoutFunction:
      "only a function's process can be reused: use a handler such as jobs/sync.py#run, or --no-reuse"
    case .reuseWithSteps:
      "a job with steps has no process to reuse: set reuse on the jobs that its steps run instead"
    case .reuseWithDescriptor:
      """
      a reused process cannot receive secret \(text) on a file descriptor: pass it as a file or in a \
      variable, or use --no-reuse
      """
    case .unknownEdition:
      "invalid edition \(text): \(Edition.problem(with: text.filter { $0 != "'" }) ?? "omit it")"
    case .removedKey:
      "\(text) was removed. \(Self.replacement(forKey: text.filter { $0 != "'" }))"
    case .omitsKeptKeys: Self.sentence(aboutKeptKeys: text)
    case .cleanupWithoutUndoes:
      """
      cleanup step \(text) must say what it undoes, because a requeue repeats that work: set undoes \
      to a list of steps, to none (if it only reports), or to all (every step that it depends on)
      """
    case .successCodeIsFinal:
      """
      exit code \(text) cannot be both a success and a final failure: remove it from the \
      success exit codes or from the final exit codes
      """
    }
  }
}
