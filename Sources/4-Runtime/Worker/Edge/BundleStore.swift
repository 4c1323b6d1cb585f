import Functions
import Sandbox
import Synchronization
import Units

/// Stores the bundles that this worker has unpacked, each in a read-only directory named after its
/// hash. A directory either is complete or does not exist. Compiled handlers are stored the same
/// way, next to their bundles. The functions block on disk I/O.
///
/// A file next to each directory holds the hash of its contents. If the hash does not match
/// (because the disk lost data or someone wrote there), the bundle counts as missing and is fetched
/// again.
final class BundleStore: Sendable {
  /// The bundle itself is invalid, so fetching it again would not help.
  struct Failure: Error, CustomStringConvertible {
    let description: String
  }

  let root: String
  private let unpacker: BundleUnpacker
  /// Holds the bundles that are being unpacked. It is cleared at each start.
  private let incoming: ScratchSpace
  /// The metadata hash that each directory had when this process last verified its contents.
  private let compared = Mutex<[String: Hash128]>([:])
  /// The disk usage of each entry of `root` at the last survey. Entries never change.
  private let sizes = Mutex<[String: ByteCount]>([:])
  /// The directory of the byte code that is being compiled or will not be, by the bundle's directory.
  private let claimed = Mutex<[String: String]>([:])
  /// Increases with each file that is unpacked or synced, which tells a slow disk from a hung one.
  let writtenFiles = Atomic(0)

  init(root: String, unpacker: @escaping BundleUnpacker) throws {
    try HostFiles.makeDirectories(root)
    self.root = root
    self.unpacker = unpacker
    incoming = try ScratchSpace(root: root + "/incoming")
  }

  /// Describes the files that an earlier process left behind and this process cannot remove.
  var leftBehind: [String] { incoming.leftBehind }

  /// Returns the directory for a bundle, whether or not it exists, or nil if `hash` is not a valid
  /// hash.
  func directory(of hash: String) -> String? {
    ContentHash(text: hash).map { "\(root)/\($0)" }
  }

  /// A symbolic link does not count, because this store creates none and the link could point
  /// anywhere.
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

  /// Verifies and unpacks a bundle. Concurrent calls need different values of `number`.
  func add(_ hash: String, _ bytes: Bytes, number: UInt64) throws {
    guard let target = directory(of: hash) else {
      throw Failure(
        description:
          "invalid bundle hash '\(hash)': expected a SHA-256 hash of 64 hexadecimal digits")
    }
    let found = ContentHash(of: bytes)
    guard found.description == hash.lowercased() else {
      throw Failure(description: "checksum mismatch: the downloaded data has the hash \(found)")
    }
    do {
      try install(target, number: number) { try unpack(bytes, into: $0) }
    } catch let failure as BundleFailure {
      throw Failure(description: failure.description)
    }
  }

  /// Returns the directory for the compiled form of a file, whether or not it exists. The name
  /// depends on the bundle's path, because the compiled code contains that path.
  func compiledDirectory(of file: String, inBundleAt bundle: String) -> String {
    let key = Hash128(of: Bytes("\(bundle)\0\(file)\0\(Launcher.compilerVersion)".utf8))
    return "\(bundle).\(key)"
  }

  /// Copies the compiler's output from `folder`, which may be on another disk.
  func addCompiled(_ request: Compilations.Request, from folder: String, number: UInt64) throws {
    try install(request.directory, number: number) { top in
      for name in Launcher.compiledFiles(of: request.file) {
        let path = "\(folder)/\(name)"
        guard !HostFiles.isLink(path), let bytes = HostFiles.contents(path, limit: 1 << 30) else {
          throw Unreadable(description: "the compiler did not write \(name)")
        }
        try HostFiles.write(bytes, to: "\(top)/\(name)", mode: 0o400)
        try HostFiles.setMode("\(top)/\(name)", 0o444)
      }
    }
    claimed.withLock { $0[request.bundle] = nil }
  }

  /// Returns whether the caller should compile the missing byte code of a bundle. Small bundles would
  /// gain nothing, and a failed compilation is not repeated.
  func claimByteCode(_ request: Compilations.Request) -> Bool {
    claimed.withLock { $0.updateValue(request.directory, forKey: request.bundle) }
      != request.directory && HostFiles.diskSpace(request.bundle) > .kibibytes(128)
  }

  /// The entries of `root`, grouped by bundle: its directory, its compiled handlers, and their hash
  /// files.
  private var entries: [String: [String]] {
    Dictionary(grouping: HostFiles.names(in: root)) { String($0.prefix { $0 != "." }) }
      .filter { directory(of: $0.key) != nil }
  }

  /// Lists every bundle that has any file on disk.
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

  /// Removes a bundle and its compiled handlers. Nothing else may use the bundle during the call.
  /// If a crash interrupts the removal, the remains do not match their hash and count as missing.
  func remove(_ hash: String) throws {
    for name in entries[hash] ?? [] {
      compared.withLock { $0["\(root)/\(name)"] = nil }
      claimed.withLock { $0["\(root)/\(name)"] = nil }
      sizes.withLock { $0[name] = nil }
      try ScratchSpace.remove(name, in: root)
    }
  }

  /// Creates `target` as a read-only directory with the files that `fill` writes, and records their
  /// hash.
  private func install(_ target: String, number: UInt64, fill: (String) throws -> Void) throws {
    let scratch = try incoming.make(number)
    defer { try? incoming.remove(number) }
    let top = scratch + "/bundle"
    try HostFiles.makeDirectories(top)
    try fill(top)
    // All files must be durable before the directory gets its final name.
    guard let tree = FileTree(top), let treeHash = tree.hash() else {
      throw Unreadable(description: "cannot read back the files that were written to \(top)")
    }
    try tree.sync { writtenFiles.add(1, ordering: .relaxed) }
    // Another call may have unpacked the same bundle in the meantime.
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

  /// A failure of the disk, as opposed to an invalid bundle.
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
      writtenFiles.add(1, ordering: .relaxed)
      if entry.isDirectory { return }
      try HostFiles.write(to: path, mode: 0o400) { try piece() }
      // Jobs of other users must be able to read the file, whatever the worker's umask is.
      try HostFiles.setMode(path, entry.isExecutable ? 0o555 : 0o444)
    }
    // Deepest first: nothing can be created in a read-only directory.
    for directory in directories.sorted(by: >) where directory != top {
      try HostFiles.setMode(directory, 0o555)
    }
  }
}
