import Functions
import Sandbox
import Units

/// What a handler's name stands for among the files of its module or of the worker.
enum HandlerProgram: Hashable, Sendable {
  /// A program or a script, and the warning if it would do nothing.
  case command([String], warning: String?)
  case function(HandlerFunction)
  /// The command of a job, if it begins with `#!`.
  case script(interpreter: [String], text: Bytes)

  /// Why a handler cannot be started, in one sentence.
  struct Refusal: Error, CustomStringConvertible {
    let description: String
  }

  var warning: String? { if case .command(_, let warning) = self { warning } else { nil } }

  /// Blocks on the disk.
  ///
  /// - Parameter place: how errors name `root`.
  init(_ name: String, in root: String, named place: String) throws(Refusal) {
    let parts = name.split(separator: "/", omittingEmptySubsequences: false)
    guard !name.isEmpty, !parts.contains(where: { $0.isEmpty || $0 == "." || $0 == ".." }) else {
      throw Refusal(
        description: "the handler '\(name)' is no path within its module, as jobs/sync.py is")
    }
    let file = "\(root)/\(name)"
    guard HostFiles.isFile(file) else {
      let function = HandlerFunction(named: name)
      guard let function, HostFiles.isFile("\(root)/\(function.file)") else {
        throw Refusal(description: "there is no file '\(function?.file ?? name)' in \(place)")
      }
      self = .function(function)
      return
    }
    let isExecutable = HostFiles.isExecutable(file)
    let mayOnlyExport = HandlerFunction.runtime(ofFile: name) != nil
    let limit = mayOnlyExport ? ScriptWarning.maxBytes + 1 : ScriptStart.length
    let source = HostFiles.contents(file, limit: limit) ?? []
    if let function = HandlerFunction(defaultOf: name),
      !HandlerFunction.isScript(isExecutable: isExecutable, head: source)
    {
      self = .function(function)
      return
    }
    let warning = ScriptWarning.sentence(file: name, source: source)
    if isExecutable {
      if let problem = ScriptStart.problem(of: Bytes(source.prefix(ScriptStart.length))) {
        throw Refusal(description: "'\(name)' \(problem.what); \(problem.hint)")
      }
      self = .command([file], warning: warning)
    } else if let interpreter = ScriptStart.interpreter(of: name) {
      self = .command(["/usr/bin/env", interpreter, file], warning: warning)
    } else {
      throw Refusal(
        description: "'\(name)' is not executable (chmod +x it before the push), and its ending "
          + "names no interpreter (\(ScriptStart.interpreters.keys.sorted().joined(separator: ", ")))"
      )
    }
  }
}
