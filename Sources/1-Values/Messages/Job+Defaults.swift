extension Job {
  /// The defaults of a job's optional Boolean fields, by their paths.
  public static let switches = [
    "stop_on_error": true, "may_move": false, "include_parts": false, "ssh_hosts": true,
    "await_work": true,
  ]

  /// Whether the job leaves the host of a run that has it as a step, unless the step forbids that.
  public var choosesWorkers: Bool {
    placement?.required.isEmpty == false || target?.mode == .all || target?.mode == .count
      || (module.isEmpty && !handler.isEmpty) || launcher == "kubernetes"
  }
}

extension FlowStep {
  /// What a job file or a manifest has instead of the API's field `undoes_all`.
  public static let undoesAllAdvice = "Write `undoes: all` instead."

  /// Whether this is a cleanup step that does not say what it undoes.
  public var lacksUndoes: Bool { isCleanup && undoes.isEmpty && !undoesNothing && !undoesAll }
}
