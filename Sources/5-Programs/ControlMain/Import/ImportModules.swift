internal import Control
internal import Definitions
internal import JobImport
internal import Messages
internal import Sandbox
internal import StateMachine
internal import Units

/// Writes the module directories for `import --out`.
enum ImportModules {
  /// Returns the directory of each module: `directory` itself, or subdirectories if the jobs do not
  /// fit in one manifest.
  static func write(_ jobs: [ImportedJob], to directory: String) throws -> [String] {
    try directory.checkNamesDirectory()
    let given =
      directory.hasPrefix("/") ? directory : "\(HostFiles.resolved(".") ?? "")/\(directory)"
    let root = HostFiles.resolved(given) ?? given
    let manifests = ImportManifest.manifests(of: jobs)
    let base = ModuleManifest.name(ofFolder: root)
    var (folders, missing) = ([String](), [(folder: String, text: Bytes)]())
    for case (let index, .object(let members)) in manifests.enumerated() {
      let name = manifests.count == 1 ? base : "\(base)-\(index + 1)"
      let inner = manifests.count == 1 ? "" : "/\(name)"
      let tree = JSON.object([JSON.Member("name", .string(name))] + members)
      let text = JSONLayout.indented(Bytes(tree.encoded.utf8))
      if let refusal = ManifestCheck(text).refusals.first {
        throw Problem(
          """
          the manifest generated for \(directory) would be invalid at \
          '\(ManifestCheck.pointer(refusal))'
          """,
          hint: """
            the directory name must be a valid module name; if the jobs exceed a limit of \
            manifests, import without --out
            """,
          code: refusal.reason.rawValue, status: .data)
      }
      let file = ModuleManifest.fileNames(in: root + inner).first ?? ModuleManifest.fileName
      let path = "\(root)\(inner)/\(file)"
      let old = try ImportHost.contents(path)
      guard old == nil || old == text else {
        throw Problem(
          "\(path) already exists with different contents",
          hint: "remove it, or choose another directory", status: .data)
      }
      if old == nil { missing.append((root + inner, text)) }
      folders.append(directory + inner)
    }
    do throws(HostFiles.Failure) {
      for (folder, text) in missing {
        try HostFiles.makeDirectories(folder)
        // Keep the file as private as a crontab, because it may contain passwords.
        try HostFiles.write(text, to: "\(folder)/\(ModuleManifest.fileName)", mode: 0o600)
      }
    } catch {
      throw Problem(error.description, status: .disk)
    }
    return folders
  }
}
