import Messages
import Sandbox
import Units

/// Applies `Lease.launch` and `Lease.secrets` to the plan (see `docs/guides/jobs.md#commands`).
extension HandlerPlan {
  var launch: Launch { lease.launch ?? Launch() }
  var isCommand: Bool { !launch.command.isEmpty }
  var shell: String { launch.shell.isEmpty ? "/bin/sh" : launch.shell }

  /// Returns the program for a command job. Only the handler's own process accesses the shell, the
  /// working directory and other paths that the job names, because they may be on a file system
  /// that hangs or that only the job's user can access.
  func commandProgram() throws(HandlerProgram.Refusal) -> HandlerProgram {
    guard options.rules.runsCommands else {
      throw .init(
        description: "this worker does not run commands: check its --worker-commands setting")
    }
    if !launch.launcher.isEmpty { return try launcherProgram() }
    let text = Bytes(launch.command.utf8)
    guard text.starts(with: "#!".utf8) else {
      try check(program: shell, as: "shell")
      return .command([shell, "-c", launch.command])
    }
    if let problem = ScriptStart.problem(of: Bytes(text.prefix(ScriptStart.length))) {
      throw .init(description: "the script \(problem.what); \(problem.hint)")
    }
    // Split the line as execve(2) does. The file is not executed directly, because its file system
    // may be mounted noexec.
    func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }
    var line = text.dropFirst(2).prefix { $0 != 0x0A }.drop(while: isBlank)
    while let last = line.last, isBlank(last) { line.removeLast() }
    let words = line.split(maxSplits: 1, whereSeparator: isBlank).map {
      String(decoding: $0.drop(while: isBlank), as: UTF8.self)
    }
    try check(program: words.first ?? "''", as: "script's interpreter")
    return .script(interpreter: words, text: text)
  }

  private func check(program: String, as role: String) throws(HandlerProgram.Refusal) {
    guard program.hasPrefix("/") else {
      throw .init(description: "the \(role) \(program) must be an absolute path")
    }
  }

  /// Sets the working directory of the process, unless the attempt's own directory is used.
  func chooseDirectory(of start: inout HandlerStart, home: String) throws(HandlerProgram.Refusal) {
    if !launch.directory.isEmpty {
      guard launch.directory.hasPrefix("/") else {
        throw .init(
          description: "the working directory \(launch.directory) must be an absolute path")
      }
      start.directory = launch.directory
    } else if isCommand {
      (start.directory, start.directoryIsHome) = (home.hasPrefix("/") ? home : "/", true)
    }
  }

  /// - Parameter allAsFiles: true for a handler function, whose context reads all secrets from
  ///   files.
  func deliverSecrets(
    to start: inout HandlerStart, _ variables: inout [String: String], in scratch: String,
    allAsFiles: Bool
  ) throws(HandlerProgram.Refusal) {
    let folder = HandlerStart.secretsDirectory(in: scratch)
    for secret in lease.secrets {
      let name = secret.name
      guard let value = secrets[name] else {
        throw .init(description: "the cluster sent no value for secret '\(name)'")
      }
      if allAsFiles { start.secretFiles[name] = value }
      switch secret.delivery {
      case .environment(let variable):
        guard !value.contains(0), let text = String(validating: value, as: UTF8.self) else {
          throw .init(
            description:
              """
              cannot pass secret '\(name)' in the variable \(variable) because its value is not \
              text: pass it as a file instead
              """
          )
        }
        variables[variable] = text
      case .descriptor(let number):
        guard HandlerStart.extraDescriptors.contains(Int32(clamping: number)) else {
          throw .init(
            description:
              """
              cannot pass secret '\(name)' on file descriptor \(number): use a descriptor from \
              5 to 9
              """)
        }
        start.descriptors[Int32(number)] = value
      case .file(let variable):
        start.secretFiles[name] = value
        variables[variable] = "\(folder)/\(name)"
      case nil: start.secretFiles[name] = value
      }
    }
    let names = start.secretFiles.keys.sorted()
    for name in names {
      guard let other = names.first(where: { $0.hasPrefix(name + "/") }) else { continue }
      throw .init(
        description: """
          secrets '\(name)' and '\(other)' cannot both be passed as files because their paths \
          conflict: rename one of them
          """)
    }
    if names.isEmpty { return }
    variables["CARILLON_SECRETS"] = folder
    variables["CARILLON_SECRET_NAMES"] = names.joined(separator: " ")
  }
}
