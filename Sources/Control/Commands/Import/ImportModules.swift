internal import JobImport
internal import Messages
internal import Sandbox
internal import StateMachine
internal import Units

/// Writes the folders of `import --out`.
enum ImportModules {
  /// Returns the folder of each module: `directory`, or folders in it if one manifest is too small.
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
          "a manifest in \(directory) would be refused at '\(ManifestCheck.pointer(refusal))'",
          hint: "the module is named after its folder; for other limits, import without --out",
          code: refusal.reason.rawValue, status: .data)
      }
      let path = "\(root)\(inner)/\(ModuleManifest.fileName)"
      let old = try ImportHost.contents(path)
      guard old == nil || old == text else {
        throw Problem(
          "\(path) exists and differs", hint: "remove it, or choose another folder", status: .data)
      }
      if old == nil { missing.append((root + inner, text)) }
      folders.append(directory + inner)
    }
    do throws(HostFiles.Failure) {
      for (folder, text) in missing {
        try HostFiles.makeDirectories(folder)
        // As private as a crontab, which may have passwords.
        try HostFiles.write(text, to: "\(folder)/\(ModuleManifest.fileName)", mode: 0o600)
      }
    } catch {
      throw Problem(error.description, status: .disk)
    }
    return folders
  }
}
