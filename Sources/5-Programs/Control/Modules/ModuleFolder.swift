internal import Messages
internal import Units

/// A module on disk: its manifest, and its files as one content-addressed archive.
struct ModuleFolder {
  var file: ModuleManifest
  var manifest: Bytes { file.text }
  var archive: Bytes
  /// The SHA-256 of the archive, in hexadecimal.
  var hash: String
  /// Warnings about things in the files that look wrong but may be intended.
  var warnings: [String] = []
  /// A message that lists the files omitted from the archive, or nil if there are none.
  var omissionNotice: String?
  /// Set if any handler is a function, so that a cluster that does not support functions rejects
  /// the module.
  var functions: BundleFunctions?

  static let maxBytes = 64 << 20

  /// - Parameter included: Paths in the directory to pack even though their names start with a dot.
  static func read(
    _ directory: String, including included: [String] = [], checksFunctions: Bool = false
  ) throws -> ModuleFolder {
    let root =
      directory.count > 1 && directory.hasSuffix("/") ? String(directory.dropLast()) : directory
    let files = try ModuleFiles(in: root, including: included)
    var manifest = try ModuleManifest(in: root)
    if let problem = manifest.firstProblem { throw problem }
    if checksFunctions { manifest.checkFunctions() }
    if var problem = manifest.firstProblem {
      problem.excerpt = manifest.mistakes.dropFirst().map(\.problem.message)
      problem.hint = "nothing was applied; use --no-check to apply the module anyway"
      throw problem
    }
    var tar = TarWriter()
    for file in files.packed {
      let data = try read(file: "\(root)/\(file.path)")
      guard TarWriter.split(file.path) != nil else {
        throw Problem(
          "the path \(file.path) is too long",
          hint: "a file name can have at most 100 bytes, and its directory path at most 155",
          status: .data)
      }
      tar.add(file.path, data, isExecutable: file.isExecutable)
      guard tar.bytes.count < maxBytes else {
        throw Problem(
          "\(root) is larger than \(ByteCount(maxBytes))",
          hint: "a module is meant for handlers; store large data elsewhere", status: .data)
      }
    }
    let archive = tar.finish()
    return ModuleFolder(
      file: manifest, archive: archive, hash: ContentHash(of: archive).description,
      warnings: manifest.warnings, omissionNotice: files.omissionNotice,
      functions: manifest.functions.isEmpty ? nil : BundleFunctions(scripts: manifest.scripts))
  }

  static func read(file path: String) throws(Problem) -> Bytes {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: maxBytes)
    } catch {
      throw Problem("cannot read \(path): \(error)", status: .data)
    }
  }
}
