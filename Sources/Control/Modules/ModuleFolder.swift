internal import CLinux
internal import Glibc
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
  /// Set if a handler is a function, so that a cluster without functions refuses the module.
  var functions: BundleFunctions?

  static let mostBytes = 64 << 20
  static let mostFiles = 10_000

  static func read(_ directory: String, checksFunctions: Bool = false) throws -> ModuleFolder {
    let root =
      directory.count > 1 && directory.hasSuffix("/") ? String(directory.dropLast()) : directory
    var paths: [(path: String, isExecutable: Bool)] = []
    try walk(root, "", &paths)
    paths.sort { $0.path < $1.path }
    var manifest = try ModuleManifest(in: root)
    if let mistake = manifest.mistakes.first { throw mistake.problem }
    if checksFunctions { manifest.checkFunctions() }
    if var problem = manifest.mistakes.first?.problem {
      problem.excerpt = manifest.mistakes.dropFirst().map(\.problem.message)
      problem.hint = "nothing is applied; --no-check applies it as it is"
      throw problem
    }
    var tar = TarWriter()
    for file in paths {
      let data = try read(file: "\(root)/\(file.path)")
      guard TarWriter.split(file.path) != nil else {
        throw Problem(
          "the path \(file.path) is too long", hint: "at most 100 bytes a name", status: .data)
      }
      tar.add(file.path, data, isExecutable: file.isExecutable)
      guard tar.bytes.count < mostBytes else {
        throw Problem(
          "\(root) holds more than \(ByteCount(mostBytes))",
          hint: "a bundle carries handlers, not data", status: .data)
      }
    }
    let archive = tar.finish()
    return ModuleFolder(
      manifest: manifest.text, archive: archive, hash: ContentHash(of: archive).description,
      warnings: manifest.warnings,
      functions: manifest.functions.isEmpty ? nil : BundleFunctions(scripts: manifest.scripts))
  }

  static func read(file path: String) throws(Problem) -> Bytes {
    do throws(SmallFile.Failure) {
      return try SmallFile.read(path, limit: mostBytes)
    } catch {
      throw Problem("\(path) cannot be read: \(error)", status: .data)
    }
  }

  /// Plain files below `folder`, hidden ones left out; anything else is refused.
  private static func walk(
    _ root: String, _ folder: String, _ paths: inout [(path: String, isExecutable: Bool)]
  ) throws {
    let place = folder.isEmpty ? root : "\(root)/\(folder)"
    guard let stream = unsafe opendir(place) else {
      let why = unsafe String(cString: strerror(errno))
      throw Problem(
        "the folder \(place) cannot be read: \(why)",
        hint: "give the folder that holds module.json",
        status: .missing)
    }
    defer { unsafe closedir(stream) }
    while let entry = unsafe readdir(stream) {
      let name = unsafe withUnsafePointer(to: &entry.pointee.d_name) { pointer in
        unsafe pointer.withMemoryRebound(to: CChar.self, capacity: 256) {
          unsafe String(cString: $0)
        }
      }
      if name.hasPrefix(".") || name == "__pycache__" { continue }
      let path = folder.isEmpty ? name : "\(folder)/\(name)"
      var info = carillon_file_t()
      guard unsafe carillon_file("\(root)/\(path)", false, &info) == 0 else {
        // A name that is not UTF-8 changes when it is decoded, and no file has the changed name.
        throw Problem(
          "\(place)/\(name) cannot be looked at: \(unsafe String(cString: strerror(errno)))",
          hint: "names in a module are UTF-8: rename it", status: .data)
      }
      switch info.mode & S_IFMT {
      case S_IFDIR: try walk(root, path, &paths)
      case S_IFREG:
        paths.append((path, info.mode & S_IXUSR != 0))
        guard paths.count <= mostFiles else {
          throw Problem("\(root) holds more than \(mostFiles) files", status: .data)
        }
      default:
        throw Problem(
          "\(place)/\(name) is neither a plain file nor a folder",
          hint: "links are not followed: copy the file", status: .data)
      }
    }
  }
}
