import Messages
import Sandbox
import Units

/// What `Lease.launch` and `Lease.secrets` ask for (`docs/guides/jobs.md#commands`).
extension HandlerPlan {
  var launch: Launch { lease.launch ?? Launch() }
  var isCommand: Bool { !launch.command.isEmpty }
  var shell: String { launch.shell.isEmpty ? "/bin/sh" : launch.shell }

  /// Only the handler's own process looks at the shell, the directory and other paths that the job
  /// names. They may lie on a file system that hangs, or that only the job's user can enter.
  func commandProgram() throws(HandlerProgram.Refusal) -> HandlerProgram {
    guard options.rules.runsCommands else {
      throw .init(description: "this worker runs no commands: see its --worker-commands")
    }
    let text = Bytes(launch.command.utf8)
    guard text.starts(with: "#!".utf8) else {
      try check(program: shell, as: "shell")
      return .command([shell, "-c", launch.command], warning: nil)
    }
    if let problem = ScriptStart.problem(of: Bytes(text.prefix(ScriptStart.length))) {
      throw .init(description: "the script \(problem.what); \(problem.hint)")
    }
    // Split as execve(2) does. The file itself is not executed, since its disk may forbid that.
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
      throw .init(description: "the \(role) \(program) is not an absolute path")
    }
  }

  /// Sets the directory in which the process starts, unless that is the attempt's own.
  func chooseDirectory(of start: inout HandlerStart, home: String) throws(HandlerProgram.Refusal) {
    if !launch.directory.isEmpty {
      guard launch.directory.hasPrefix("/") else {
        throw .init(description: "the directory \(launch.directory) is not an absolute path")
      }
      start.directory = launch.directory
    } else if isCommand {
      (start.directory, start.directoryIsHome) = (home.hasPrefix("/") ? home : "/", true)
    }
  }

  /// - Parameter allAsFiles: for a function, whose context reads them there.
  func deliverSecrets(
    to start: inout HandlerStart, _ variables: inout [String: String], in scratch: String,
    allAsFiles: Bool
  ) throws(HandlerProgram.Refusal) {
    let folder = HandlerStart.secretsDirectory(in: scratch)
    for secret in lease.secrets {
      let name = secret.name
      guard let value = secrets[name] else {
        throw .init(description: "the cluster sent no value of the secret '\(name)'")
      }
      if allAsFiles { start.secretFiles[name] = value }
      switch secret.delivery {
      case .environment(let variable):
        guard !value.contains(0), let text = String(validating: value, as: UTF8.self) else {
          throw .init(
            description:
              "the secret '\(name)' is no text for the variable \(variable): take it as a file"
          )
        }
        variables[variable] = text
      case .descriptor(let number):
        guard HandlerStart.extraDescriptors.contains(Int32(clamping: number)) else {
          throw .init(
            description:
              "the secret '\(name)' cannot be on descriptor \(number): 5 to 9 are possible")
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
        description: "the secrets '\(name)' and '\(other)' cannot both be files: rename one")
    }
    if names.isEmpty { return }
    variables["CARILLON_SECRETS"] = folder
    variables["CARILLON_SECRET_NAMES"] = names.joined(separator: " ")
  }
}
