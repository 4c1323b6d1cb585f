import Functions
import Sandbox
import Synchronization
import Units

/// The bundles that this worker has unpacked, each in a read-only directory named after its hash. A
/// directory is complete or does not exist. Compiled handlers are kept alike, beside their bundles.
/// The functions block on the disk.
///
/// A file beside each directory has the hash of its contents. If they do not match (the disk lost
/// something, or somebody wrote there), the bundle counts as missing and is fetched again.
final class BundleStore: Sendable {
  /// The bundle itself is wrong, so that fetching it again would not help. One sentence.
  struct Failure: Error, CustomStringConvertible {
    let description: String
  }

  let root: String
  private let unpacker: BundleUnpacker
  /// Bundles that are being unpacked; cleared at each start.
  private let incoming: ScratchSpace
  /// How each directory looked when this process compared its contents with that file.
  private let compared = Mutex<[String: Hash128]>([:])
  /// The disk space of each entry of `root` at the last survey. Entries do not change.
  private let sizes = Mutex<[String: ByteCount]>([:])

  init(root: String, unpacker: @escaping BundleUnpacker) throws {
    try HostFiles.makeDirectories(root)
    self.root = root
    self.unpacker = unpacker
    incoming = try ScratchSpace(root: root + "/incoming")
  }

  /// What an earlier process left behind and this one cannot remove.
  var leftBehind: [String] { incoming.leftBehind }

  /// The directory of a bundle, whether it exists or not. Nil if `hash` is no hash.
  func directory(of hash: String) -> String? {
    ContentHash(text: hash).map { "\(root)/\($0)" }
  }

  /// A link to a directory is none of this store's, and may lead anywhere.
  private func isUnpacked(_ directory: String) -> Bool {
    HostFiles.isDirectory(directory) && !HostFiles.isLink(directory)
  }

  private static func hashFile(of directory: String) -> String { directory + ".seal" }

  /// Whether the bundle exists and is unchanged since it was unpacked.
  func contains(_ hash: String) -> Bool { directory(of: hash).map(isIntact) ?? false }

  /// Whether a directory of this store exists and is unchanged since it was written.
  func isIntact(_ directory: String) -> Bool {
    guard isUnpacked(directory),
      let stored = HostFiles.contents(BundleStore.hashFile(of: directory), limit: 64),
      let tree = FileTree(directory)
    else { return false }
    if compared.withLock({ $0[directory] }) == tree.metadataHash { return true }
    guard let found = tree.hash(), Bytes(found.description.utf8) == stored else { return false }
    compared.withLock { $0[directory] = tree.metadataHash }
    return true
  }

  /// Checks and unpacks a bundle. Calls at the same time need different values of `number`.
  func add(_ hash: String, _ bytes: Bytes, number: UInt64) throws {
    guard let target = directory(of: hash) else {
      throw Failure(description: "'\(hash)' is no SHA-256 in 64 hexadecimal digits")
    }
    let found = ContentHash(of: bytes)
    guard found.description == hash.lowercased() else {
      throw Failure(description: "its bytes have the hash \(found)")
    }
    do {
      try install(target, number: number) { try unpack(bytes, into: $0) }
    } catch let failure as BundleFailure {
      throw Failure(description: failure.description)
    }
  }

  /// The directory for the compiled form of a file, whether it exists or not. That form has the
  /// bundle's path in it.
  func compiledDirectory(of file: String, inBundleAt bundle: String) -> String {
    let key = Hash128(of: Bytes("\(bundle)\0\(file)\0\(Launcher.compilerVersion)".utf8))
    return "\(bundle).\(key)"
  }

  /// Copies what the compiler has written in `folder`, which may be on another disk.
  func addCompiled(_ directory: String, from folder: String, number: UInt64) throws {
    try install(directory, number: number) { top in
      for name in Launcher.compiledFiles {
        let path = "\(folder)/\(name)"
        guard !HostFiles.isLink(path), let bytes = HostFiles.contents(path, limit: 1 << 30) else {
          throw Unreadable(description: "the compiler has not written \(name)")
        }
        try HostFiles.write(bytes, to: "\(top)/\(name)", mode: 0o400)
        try HostFiles.setMode("\(top)/\(name)", 0o444)
      }
    }
  }

  /// The entries of `root` by the bundle that they belong to: its directory, its compiled handlers,
  /// and the files with their hashes.
  private var entries: [String: [String]] {
    Dictionary(grouping: HostFiles.names(in: root)) { String($0.prefix { $0 != "." }) }
      .filter { directory(of: $0.key) != nil }
  }

  /// The bundles of which anything is on the disk.
  func survey() -> [BundleLedger.Stored] {
    let known = sizes.withLock { $0 }
    var found: [String: ByteCount] = [:]
    let stored = entries.map { hash, names in
      var bundle = BundleLedger.Stored(hash: hash, size: .zero)
      for name in names {
        let size = known[name] ?? HostFiles.diskSpace("\(root)/\(name)")
        found[name] = size
        bundle.size = bundle.size + size
      }
      bundle.written = HostFiles.modificationTime("\(root)/\(hash)") ?? .epoch
      return bundle
    }
    sizes.withLock { [found] in $0 = found }
    return stored
  }

  /// Removes a bundle with its compiled handlers. Nothing else may use it meanwhile. What a crash
  /// leaves of it does not match its hash, and counts as missing.
  func remove(_ hash: String) throws {
    for name in entries[hash] ?? [] {
      compared.withLock { $0["\(root)/\(name)"] = nil }
      sizes.withLock { $0[name] = nil }
      try ScratchSpace.remove(name, in: root)
    }
  }

  /// Makes `target` a sealed directory with what `fill` writes.
  private func install(_ target: String, number: UInt64, fill: (String) throws -> Void) throws {
    let scratch = try incoming.make(number)
    defer { try? incoming.remove(number) }
    let top = scratch + "/bundle"
    try HostFiles.makeDirectories(top)
    try fill(top)
    // Everything is on the disk before the directory gets its name.
    guard let tree = FileTree(top), let treeHash = tree.hash() else {
      throw Unreadable(description: "what was written to \(top) cannot be read")
    }
    try tree.sync()
    // Another call may have unpacked the same bundle meanwhile.
    if isIntact(target) { return }
    if isUnpacked(target) {
      try HostFiles.setMode(target, 0o755)
      try HostFiles.rename(target, to: scratch + "/old")
    } else {
      try HostFiles.remove(target)
    }
    let hashFile = scratch + "/seal"
    try HostFiles.write(Bytes(treeHash.description.utf8), to: hashFile, mode: 0o444)
    try HostFiles.sync(hashFile)
    try HostFiles.rename(hashFile, to: BundleStore.hashFile(of: target))
    try HostFiles.rename(top, to: target)
    try HostFiles.setMode(target, 0o555)
    try HostFiles.sync(root)
  }

  /// The disk failed, not the bundle.
  private struct Unreadable: Error, CustomStringConvertible {
    let description: String
  }

  private static func parent(of path: String) -> String {
    String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)])
  }

  private func unpack(_ bytes: Bytes, into top: String) throws {
    var directories: Set<String> = [top]
    try unpacker(bytes) { entry, piece in
      let path = "\(top)/\(entry.path)"
      var folder = entry.isDirectory ? path : BundleStore.parent(of: path)
      if !directories.contains(folder) { try HostFiles.makeDirectories(folder) }
      while directories.insert(folder).inserted { folder = BundleStore.parent(of: folder) }
      if entry.isDirectory { return }
      try HostFiles.write(to: path, mode: 0o400) { try piece() }
      // Jobs of other users read it, whatever the worker's umask is.
      try HostFiles.setMode(path, entry.isExecutable ? 0o555 : 0o444)
    }
    // Deepest first: nothing can be created in a read-only directory.
    for directory in directories.sorted(by: >) where directory != top {
      try HostFiles.setMode(directory, 0o555)
    }
  }
}
