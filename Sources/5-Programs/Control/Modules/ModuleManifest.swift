internal import CLinux
internal import Functions
internal import Glibc
internal import Messages
internal import Sandbox
package import Units
internal import YAML

/// The manifest of a module on disk, with any errors in the handlers that it names. The cluster
/// validates the rest of the manifest.
package struct ModuleManifest {
  /// A handler that cannot be started.
  package struct Mistake {
    package var handler: String
    /// The JSON pointer to the handler in the manifest.
    package var pointer: String
    package var problem: Problem
  }

  /// The name of the manifests that clusterctl writes.
  package static let fileName = "module.json"

  /// The name of this manifest's file.
  package let fileName: String
  /// The path of the file, which begins with the directory as the user gave it.
  package let path: String
  let source: ManifestSource
  /// The manifest as strict JSON with a name, and with the keys that the cluster reads.
  package var text: Bytes { source.json }
  /// The absolute path of the module's directory.
  package let root: String
  /// The handlers that are functions.
  package private(set) var functions:
    [(function: HandlerFunction, handler: String, pointer: String)] = []
  /// The handlers that are scripts even though their file extension suggests a function.
  package private(set) var scripts: [String] = []
  package private(set) var mistakes: [Mistake] = []
  /// Warnings about things that look wrong but may be intended.
  private(set) var warnings: [String] = []
  private var checkedHandlers: Set<String> = []

  /// Reads the manifest and checks its syntax locally, where an error can quote the line.
  ///
  /// - Throws: If the directory has no manifest, or the manifest is not valid JSON or YAML.
  package init(in root: String) throws(Problem) {
    let names = ModuleManifest.fileNames(in: root)
    guard names.count < 2 else {
      throw Problem("\(root) \(ManifestSource.conflict(between: names))", status: .data)
    }
    fileName = names.first ?? ModuleManifest.fileName
    let path = "\(root)/\(fileName)"
    self.path = path
    guard let text = try JSONFile.text(path, limit: 1 << 20) else {
      throw Problem(
        "module.yaml or module.json not found in \(root)",
        hint: "create a module with 'clusterctl module init DIR --language ts'", status: .missing)
    }
    self.root = HostFiles.resolved(root) ?? root
    let name = ModuleManifest.name(ofFolder: self.root)
    do throws(YAMLError) {
      source =
        FileFormat(ofName: path) == .json
        ? try ManifestSource(json: text, name: name) : try ManifestSource(yaml: text, name: name)
    } catch {
      throw JSONFile.problem(error, in: text, of: path)
    }
    let tree = try JSONFile.tree(self.text, of: path)
    if case .object = tree, tree["name"] == nil {
      throw Problem(
        """
        \(path) has no name, and none can be derived because the directory name has no letters \
        or digits
        """,
        hint: "add \"name\": \"my-module\" to the manifest", status: .data)
    }
    let capabilities = tree["capabilities"]
    check(capabilities?["jobs"]?["handlers"], at: "/capabilities/jobs/handlers", in: root)
    check(capabilities?["events"]?["listeners"], at: "/capabilities/events/listeners", in: root)
  }

  /// Returns the names of the manifests in a directory.
  package static func fileNames(in folder: String) -> [String] {
    ManifestSource.fileNames.filter { HostFiles.isFile("\(folder)/\($0)") }
  }

  /// Returns the start of a message about a field of a YAML manifest, such as `module.yaml, line 3: `.
  /// Returns an empty string for other fields and manifests.
  package func prefix(forField field: String) -> String {
    source.position(ofField: field).map { "\(path), line \($0.line): " } ?? ""
  }

  /// The first mistake, with the line of its handler.
  var firstProblem: Problem? {
    guard let mistake = mistakes.first else { return nil }
    var problem = mistake.problem
    problem.message = prefix(forField: "manifest" + mistake.pointer) + problem.message
    return problem
  }

  /// Derives a module's name from its directory, for a manifest that has no name.
  package static func name(ofFolder absolute: String) -> String {
    ManifestText.moduleName(ofFolder: String(absolute.split(separator: "/").last ?? ""))
  }

  /// Adds the syntax errors, missing exports and missing imports that this machine's runtimes find.
  mutating func checkFunctions() {
    var check = FunctionCheck(root: root, path: Terminal.variable("PATH") ?? "")
    var seen: Set<String> = []
    for (function, handler, pointer) in functions {
      let findings = check.findings(of: function)
      warnings += findings.warnings.filter { seen.insert($0).inserted }
      mistakes += findings.mistakes.filter { seen.insert($0).inserted }.map {
        Mistake(
          handler: handler, pointer: pointer,
          problem: Problem($0, code: "HANDLER_INVALID", status: .data))
      }
    }
  }

  private mutating func check(_ list: JSON?, at pointer: String, in root: String) {
    for (index, entry) in (list?.elements ?? []).enumerated() {
      if let timeout = entry["timeout"]?.integer, (1..<1_000).contains(timeout) {
        let name = entry["name"]?.text ?? entry["handler"]?.text ?? ""
        warnings.append(
          "the timeout of \(name) is \(timeout) ms; if you meant seconds, write \"\(timeout)s\"")
      }
      guard let handler = entry["handler"]?.text else { continue }
      do throws(Problem) {
        if checkedHandlers.insert(handler).inserted,
          let function = try check(handler: handler, in: root)
        {
          functions.append((function, handler, "\(pointer)/\(index)/handler"))
        }
        if entry["reuse"] == .bool(true), scripts.contains(handler) {
          throw Problem(
            "cannot reuse the process of \(handler), because the file runs as a script",
            hint: "name a function, such as \(handler)#default, or remove \"reuse\"",
            code: "HANDLER_INVALID", status: .data)
        }
      } catch {
        mistakes.append(
          Mistake(handler: handler, pointer: "\(pointer)/\(index)/handler", problem: error))
      }
    }
  }

  /// Checks that a handler can be started. Returns its function, or nil if it is not a function.
  private mutating func check(handler: String, in root: String) throws(Problem) -> HandlerFunction?
  {
    let named = HostFiles.isFile("\(root)/\(handler)") ? nil : HandlerFunction(named: handler)
    let path = "\(root)/\(named?.file ?? handler)"
    var info = carillon_file_t()
    guard unsafe carillon_file(path, true, &info) == 0 else {
      throw Problem(
        "handler \(handler) in \(fileName) does not exist",
        hint: handler.contains("\\")
          ? "use / to separate directories"
          : handler.hasPrefix("/") || handler.contains(" ")
            ? """
            to run a program installed on the host, or to pass arguments, use \"command\" \
            instead of \"handler\"
            """
            : "create the file \(path), or correct the path in the manifest",
        code: "HANDLER_UNKNOWN", status: .data)
    }
    guard info.mode & S_IFMT == S_IFREG else {
      throw Problem(
        "handler \(handler) is not a regular file", code: "HANDLER_UNKNOWN", status: .data)
    }
    if let named { return named }
    let isExecutable = info.mode & S_IXUSR != 0
    let bytes = try ModuleFolder.read(file: path)
    if let function = HandlerFunction(defaultOf: handler) {
      guard HandlerFunction.isScript(isExecutable: isExecutable, head: bytes) else {
        return function
      }
      scripts.append(handler)
    }
    let interpreter = ScriptStart.interpreter(of: handler)
    guard isExecutable || interpreter != nil else {
      throw Problem(
        "handler \(handler) is not executable",
        hint: HandlerFunction.runtime(ofFile: handler) == nil
          ? "run: chmod +x \(path)" : "specify the function to call, such as \(handler)#default",
        code: "HANDLER_UNKNOWN", status: .data)
    }
    if isExecutable, let problem = ScriptStart.problem(of: Bytes(bytes.prefix(ScriptStart.length)))
    {
      throw Problem("\(handler) \(problem.what)", hint: problem.hint, status: .data)
    }
    // A shell treats the carriage return as part of the last word on each line.
    let isShell = interpreter == "sh" || interpreter == "bash"
    if isShell, zip(bytes, bytes.dropFirst()).contains(where: { $0 == 13 && $1 == 10 }) {
      throw Problem(
        "\(handler) has Windows line endings, which the shell would misread",
        hint: "save the file with Unix line endings (LF)", status: .data)
    }
    if let problem = UncalledFunction.problem(file: handler, source: bytes) {
      throw Problem(problem, code: "HANDLER_INVALID", status: .data)
    }
    return nil
  }

  // MARK: Reports

  /// The handler errors, in the form in which the cluster reports manifest errors.
  var reports: [ValidateManifestResponse.Problem] {
    let manifest = String(decoding: text, as: UTF8.self)
    let handlers = manifest.matches(of: /"handler"\s*:\s*("[^"]*")/).map { $0.1 }
    return mistakes.map { mistake in
      var report = ValidateManifestResponse.Problem(
        path: mistake.pointer, reason: mistake.problem.code,
        message: [mistake.problem.message, mistake.problem.hint].compactMap { $0 }
          .joined(separator: "; "))
      if let found = handlers.first(where: { $0 == "\"\(mistake.handler)\"" }) {
        let before = manifest.utf8[..<found.startIndex]
        report.line = UInt32(clamping: before.count { $0 == 10 } + 1)
        report.column = UInt32(clamping: before.reversed().prefix { $0 != 10 }.count + 1)
      }
      return source.locating(report)
    }
  }
}
