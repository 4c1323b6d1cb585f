internal import Messages
internal import Units

/// A module on disk: its manifest, and its files as one archive named by content.
struct ModuleFolder {
  var manifest: Bytes
  var archive: Bytes
  /// SHA-256 of the archive, in hexadecimal.
  var hash: String
  /// What looks like a mistake in the files but may be intended.
  var warnings: [String] = []
  /// Names what the archive lacks; nil if it has every file.
  var omissionNotice: String?
  /// Set if a handler is a function, so that a cluster without functions refuses the module.
  var functions: BundleFunctions?

  static let maxBytes = 64 << 20

  /// - Parameter included: paths in the folder that are packed although their names begin with a dot.
  static func read(
    _ directory: String, including included: [String] = [], checksFunctions: Bool = false
  ) throws -> ModuleFolder {
    let root =
      directory.count > 1 && directory.hasSuffix("/") ? String(directory.dropLast()) : directory
    let files = try ModuleFiles(in: root, including: included)
    var manifest = try ModuleManifest(in: root)
    if let mistake = manifest.mistakes.first { throw mistake.problem }
    if checksFunctions { manifest.checkFunctions() }
    if var problem = manifest.mistakes.first?.problem {
      problem.excerpt = manifest.mistakes.dropFirst().map(\.problem.message)
      problem.hint = "nothing is applied; --no-check applies it as it is"
      throw problem
    }
    var tar = TarWriter()
    for file in files.packed {
      let data = try read(file: "\(root)/\(file.path)")
      guard TarWriter.split(file.path) != nil else {
        throw Problem(
          "the path \(file.path) is too long", hint: "at most 100 bytes a name", status: .data)
      }
      tar.add(file.path, data, isExecutable: file.isExecutable)
      guard tar.bytes.count < maxBytes else {
        throw Problem(
          "\(root) holds more than \(ByteCount(maxBytes))",
          hint: "a bundle carries handlers, not data", status: .data)
      }
    }
    let archive = tar.finish()
    return ModuleFolder(
      manifest: manifest.text, archive: archive, hash: ContentHash(of: archive).description,
      warnings: manifest.warnings, omissionNotice: files.omissionNotice,
      functions: manifest.functions.isEmpty ? nil : BundleFunctions(scripts: manifest.scripts))
  }

  static func read(file path: String) throws(Problem) -> Bytes {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: maxBytes)
    } catch {
      throw Problem("\(path) cannot be read: \(error)", status: .data)
    }
  }
}
