internal import StateMachine

extension LaunchRule {
  func sentence(about text: String) -> String {
    switch self {
    case .nul: "it holds a NUL character; text must not"
    case .blank: "it is blank"
    case .relativePath:
      "\(text) is no absolute path: begin it with '/'; '~' and variables are not expanded"
    case .indirectPath:
      "\(text) is the root, or has '.' or '..' in it: name the folder, as '/srv/backup'"
    case .variableName:
      "\(text) is no name of a variable: 1 to 255 bytes without '=' or control characters"
    case .reservedVariable:
      "\(text) begins with CARILLON_, as the worker's own variables do: rename it"
    case .userName:
      "\(text) is no name of a user: up to 64 letters, digits and '._-@$', as 'www-data'"
    case .nestedSecret:
      "the file of \(text) would be the folder of another secret: give one of them a variable"
    case .keepsAndWaitsForBackground:
      "a job cannot both keep its background processes and wait for them: turn one of the two off "
        + "(--no-keep-background or --no-wait-for-background)"
    case .keepsBackgroundInSandbox:
      "background processes cannot outlive a sandbox: use --no-keep-background or --isolation host"
    case .keepsBackgroundWithoutCommand:
      "only a command can keep background processes: give the job a command, or use "
        + "--no-keep-background"
    case .successCodeIsFinal:
      "the exit code \(text) cannot be both a success and a final failure: remove it from the "
        + "success exit codes or from the final exit codes"
    }
  }
}
