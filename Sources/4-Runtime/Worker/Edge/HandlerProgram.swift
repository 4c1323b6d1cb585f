import Functions
import Sandbox
import Units

/// The program that a handler name refers to, among the files of its module or of the worker.
enum HandlerProgram: Hashable, Sendable {
  /// A program or script.
  case command([String])
  case function(HandlerFunction)
  /// A job's command that begins with `#!`.
  case script(interpreter: [String], text: Bytes)

  /// The reason why a handler cannot be started, in one sentence.
  struct Refusal: Error, CustomStringConvertible {
    let description: String
  }

  /// Looks up the handler `name` in `root`. Blocks on disk I/O.
  ///
  /// - Parameter location: the name of `root` in error messages.
  init(_ name: String, in root: String, named location: String) throws(Refusal) {
    let parts = name.split(separator: "/", omittingEmptySubsequences: false)
    guard !name.isEmpty, !parts.contains(where: { $0.isEmpty || $0 == "." || $0 == ".." }) else {
      throw Refusal(
        description:
          "invalid handler '\(name)': use a relative path within the module, such as jobs/sync.py")
    }
    let file = "\(root)/\(name)"
    guard HostFiles.isFile(file) else {
      let function = HandlerFunction(named: name)
      guard let function, HostFiles.isFile("\(root)/\(function.file)") else {
        throw Refusal(
          description: "handler file '\(function?.file ?? name)' not found in \(location)")
      }
      self = .function(function)
      return
    }
    let isExecutable = HostFiles.isExecutable(file)
    let mayOnlyExport = HandlerFunction.runtime(ofFile: name) != nil
    let limit = mayOnlyExport ? UncalledFunction.maxBytes + 1 : ScriptStart.length
    let source = HostFiles.contents(file, limit: limit) ?? []
    if let function = HandlerFunction(defaultOf: name),
      !HandlerFunction.isScript(isExecutable: isExecutable, head: source)
    {
      self = .function(function)
      return
    }
    if let problem = UncalledFunction.problem(file: name, source: source) {
      throw Refusal(description: problem)
    }
    if isExecutable {
      if let problem = ScriptStart.problem(of: Bytes(source.prefix(ScriptStart.length))) {
        throw Refusal(description: "'\(name)' \(problem.what); \(problem.hint)")
      }
      self = .command([file])
    } else if let interpreter = ScriptStart.interpreter(of: name) {
      self = .command(["/usr/bin/env", interpreter, file])
    } else {
      throw Refusal(
        description: """
          '\(name)' is not executable: run chmod +x on the file before you deploy its module, or \
          give the file a known script extension \
          (\(ScriptStart.interpreters.keys.sorted().joined(separator: ", ")))
          """
      )
    }
  }
}
