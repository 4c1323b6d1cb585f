internal import Archives
internal import Functions
internal import Messages
internal import Units

/// The facts about a bundle's files that a deploy needs.
struct BundleContents: Sendable {
  private var files: Set<String> = []
  /// For each file with the extension of a function, whether the file is a script.
  private var isScript: [String: Bool] = [:]
  /// The shell scripts that have Windows line ends near their start.
  private(set) var windowsScripts: Set<String> = []

  /// This is as slow as unpacking the bundle, so call it on a thread that may block.
  init(_ bundle: Bytes) throws {
    try BundleReader.read(bundle) { reader in
      while let entry = try reader.next() {
        guard !entry.isDirectory else { continue }
        files.insert(entry.path)
        let isShell = ["sh", "bash"].contains(ScriptStart.interpreter(of: entry.path))
        guard isShell || HandlerFunction(defaultOf: entry.path) != nil else { continue }
        var source = Bytes()
        while source.count <= 64 << 10, case let piece = try reader.piece(),
          !piece.isEmpty
        {
          source += piece
        }
        if !isShell {
          isScript[entry.path] = HandlerFunction.isScript(
            isExecutable: entry.isExecutable, head: source)
        } else if source.contains([13, 10]) {
          windowsScripts.insert(entry.path)
        }
      }
    }
  }

  var functions: BundleFunctions? {
    guard isScript.values.contains(false) else { return nil }
    return BundleFunctions(scripts: isScript.filter(\.value).keys.sorted())
  }

  func isFunction(_ handler: String) -> Bool {
    guard !files.contains(handler) else { return isScript[handler] == false }
    return HandlerFunction(named: handler).map { files.contains($0.file) } ?? false
  }

  /// Returns a warning if the bundle lacks the file of a job's handler.
  func warning(job: String, handler: String) -> Warning? {
    if handler.isEmpty || isFunction(handler) || files.contains(handler) { return nil }
    let file = HandlerFunction(named: handler)?.file ?? handler
    let hint = HandlerText.hint(handler).map { ": \($0)" } ?? ""
    let text = "job '\(job)' runs '\(file)', which is not in the bundle\(hint)"
    return Warning(.handlerNotInBundle, about: handler, message: text)
  }
}

/// Hints for common mistakes in a handler's name, which Carillon's workers cannot run.
enum HandlerText {
  static func hint(_ handler: String) -> String? {
    if handler.utf8.first == UInt8(ascii: "/") {
      return """
        a handler must be a relative path inside its module or the worker's handlers directory; \
        to run a program on the host, give the job a command (--command)
        """
    }
    guard handler.utf8.contains(UInt8(ascii: " ")) else { return nil }
    return """
      a handler is a single file and takes no arguments; pass values in the job's config, or \
      give the job a command (--command)
      """
  }
}
