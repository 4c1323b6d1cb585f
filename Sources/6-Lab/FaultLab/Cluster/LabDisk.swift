internal import CFaultLab
internal import Glibc
internal import Units

/// One node's disk: a directory, or a separate file system that is mounted in the run's namespace.
final class LabDisk {
  let kind: Scenario.Disk
  /// The directory that contains the node's data directory.
  let folder: String
  private let image: String
  private var isMounted = false

  init(_ kind: Scenario.Disk, folder: String) throws(LabError) {
    self.kind = kind
    self.folder = folder
    image = folder + ".img"
    try System.makeDirectory(folder)
    if case .ext4(let size) = kind {
      try System.run(["truncate", "-s", "\(size.rawValue)", image])
      try System.run(["mkfs.ext4", "-q", "-F", image])
    }
    try mount()
  }

  private func mount() throws(LabError) {
    guard !isMounted else { return }
    switch kind {
    case .plain: return
    case .ext4: try System.run(["mount", "-o", "loop", image, folder])
    case .memory(let size):
      try System.run(["mount", "-t", "tmpfs", "-o", "size=\(size.rawValue)", "lab", folder])
    }
    isMounted = true
  }

  /// Cuts the power: unsynced data is lost, and nothing can be written until `powerOn`.
  func powerOff() throws(LabError) {
    guard unsafe carillon_lab_power_cut(folder) == 0 else {
      throw LabError(.system, "cannot simulate a power cut on \(folder): \(System.lastError)")
    }
  }

  /// Mounts the disk again, as after a boot. The processes that used it must have exited.
  func powerOn() throws(LabError) {
    guard isMounted else { return }
    try System.run(["umount", folder])
    isMounted = false
    try mount()
  }

  func unmount() {
    guard isMounted else { return }
    _ = try? System.run(["umount", "-l", folder])
    isMounted = false
  }

  private var filler: String { folder + "/filler" }

  /// Fills the disk to the last byte.
  func fill() throws(LabError) {
    try fill(["bs=64k"])
    try fill(["bs=512", "oflag=append", "conv=notrunc"])
  }

  /// Writes until the disk is full. `dd` must fail with exactly that error.
  private func fill(_ words: [String]) throws(LabError) {
    do {
      // Use the C locale, because the error message is matched below.
      try System.run(["env", "LC_ALL=C", "dd", "if=/dev/zero", "of=\(filler)"] + words)
    } catch {
      guard error.description.contains("No space left on device") else { throw error }
      return
    }
    throw LabError(.system, "cannot fill \(folder): the disk never reported that it was full")
  }

  func free() throws(LabError) {
    guard unsafe unlink(filler) == 0 || errno == ENOENT else {
      throw LabError(.system, "cannot remove \(filler): \(System.lastError)")
    }
  }

  /// Removes the node's data. Throws if any of it remains.
  func empty() throws(LabError) {
    let data = folder + "/data"
    try System.run(["rm", "-rf", "--one-file-system", data])
    guard !System.exists(data) else {
      throw LabError(.system, "cannot remove \(data): it still exists")
    }
  }

  /// Damages one file of the given class, at a position chosen by `draw`.
  ///
  /// - Returns: a description of the file, the damage and its offset, or nil if there is no file of
  ///   that class that this damage would change.
  func corrupt(
    _ kind: Action.FileClass, _ damage: Action.Damage, in data: String, draw: (Int) -> Int
  ) throws(LabError) -> String? {
    let files = LabDisk.files(below: data).filter { path in
      let name = path.dropFirst(data.count + 1)
      let last = name.split(separator: "/").last ?? ""
      return switch kind {
      // Skip spare segments, because their content is never read.
      case .log: name.hasPrefix("log/") && !name.hasPrefix("log/spare")
      case .state: name.hasPrefix("state") && name.hasSuffix(".sst")
      case .manifest: name.hasPrefix("state") && last.hasPrefix("MANIFEST-")
      case .current: name.hasPrefix("state") && last == "CURRENT"
      case .identity: name.hasPrefix("identity")
      }
    }
    guard !files.isEmpty else { return nil }
    let path = files[draw(files.count)]
    guard let bytes = System.read(path, limit: 256 << 20), !bytes.isEmpty else { return nil }
    guard let change = LabDisk.damaged(bytes, damage, draw: draw) else { return nil }
    try LabDisk.write(change, in: path)
    return "\(path.dropFirst(data.count + 1)), \(damage.rawValue) at \(change.offset)"
  }

  /// A change to a file's bytes.
  struct Change: Hashable {
    var offset: Int
    /// The new bytes at `offset`. If nil, the file is truncated there.
    var bytes: Bytes?
  }

  /// The block size of a device, which loses or misplaces whole blocks.
  static let block = 4_096

  /// Returns the change that `damage` makes to `bytes`, or nil if the file would stay the same.
  static func damaged(_ bytes: Bytes, _ damage: Action.Damage, draw: (Int) -> Int) -> Change? {
    // Zeros after the end of a log are not data.
    let used = (bytes.lastIndex { $0 != 0 } ?? 0) + 1
    guard used > 1 || bytes[0] != 0 else { return nil }
    let blocks = (used + block - 1) / block
    func content(_ number: Int) -> Bytes {
      Bytes(bytes[number * block..<min(bytes.count, (number + 1) * block)])
    }
    switch damage {
    case .bit:
      let index = draw(used)
      return Change(offset: index, bytes: [bytes[index] ^ (1 << UInt8(draw(8)))])
    case .cut: return Change(offset: draw(used), bytes: nil)
    case .zeros:
      let number = draw(blocks)
      let zeros = Bytes(repeating: 0, count: content(number).count)
      guard content(number) != zeros else { return nil }
      return Change(offset: number * block, bytes: zeros)
    case .misplaced:
      guard blocks > 1 else { return nil }
      let number = draw(blocks)
      let other = (number + 1 + draw(blocks - 1)) % blocks
      let wrong = Bytes(content(other).prefix(content(number).count))
      guard !content(number).starts(with: wrong) else { return nil }
      return Change(offset: number * block, bytes: wrong)
    }
  }

  private static func write(_ change: Change, in path: String) throws(LabError) {
    func failed() -> LabError {
      LabError(.system, "cannot write \(path): \(System.lastError)")
    }
    let descriptor = unsafe open(path, O_WRONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw failed() }
    defer { close(descriptor) }
    if let bytes = change.bytes {
      guard unsafe pwrite(descriptor, bytes, bytes.count, off_t(change.offset)) == bytes.count
      else { throw failed() }
    } else {
      guard ftruncate(descriptor, off_t(change.offset)) == 0 else { throw failed() }
    }
    guard fsync(descriptor) == 0 else { throw failed() }
  }

  private static func files(below folder: String) -> [String] {
    System.list(folder).flatMap { name in
      let path = "\(folder)/\(name)"
      let inner = System.list(path)
      return inner.isEmpty ? [path] : files(below: path)
    }
  }
}
