internal import Curl
internal import Files
internal import Glibc
internal import Journal
internal import Storage
internal import Units

/// A place that stores backups. Its methods block, possibly for long, so they run on a thread of their
/// own.
protocol BackupPlace: Sendable {
  /// The path of the directory, or the URL of the bucket.
  var location: String { get }
  /// Whether the backups would be lost with the node's disk.
  var sharesDisk: Bool { get }
  func names(on shelf: BackupShelf) throws -> [String]
  /// Stores a backup and reads it back, and only then deletes older ones.
  func store(_ contents: BackupContents, size: UInt64, as name: String, on shelf: BackupShelf)
    throws
}

struct BackupProblem: Error, CustomStringConvertible {
  let description: String

  init(_ description: String) { self.description = description }
}

/// Keeps a transfer below a rate that leaves the disk and the CPU to the node's own work.
private struct Pace {
  private static let bytesPerMicrosecond: UInt64 = 64
  private var done: UInt64 = 0

  mutating func wait(until total: UInt64) {
    usleep(UInt32(clamping: (total - min(total, done)) / Self.bytesPerMicrosecond))
    done = total
  }
}

struct BackupDirectory: BackupPlace {
  let location: String
  let keep: Int
  /// The node's data directory, and the free space that its disk must keep.
  let node: (directory: String, minFree: UInt64)
  /// Whether this is the node's own directory for backups, which it creates.
  let isOwn: Bool

  var sharesDisk: Bool {
    var (own, other) = (stat(), stat())
    return unsafe stat(location, &own) == 0 && stat(node.directory, &other) == 0
      && own.st_dev == other.st_dev
  }

  func names(on shelf: BackupShelf) throws -> [String] {
    // A destination is never created, because it may be missing only while a file system is not mounted.
    if isOwn { _ = unsafe mkdir(location, 0o700) }
    do { return try Files.list(location) } catch {
      throw BackupProblem("cannot read the directory \(location): \(error.reason)")
    }
  }

  func store(_ contents: BackupContents, size: UInt64, as name: String, on shelf: BackupShelf)
    throws
  {
    remove(try names(on: shelf).filter { $0.hasPrefix(shelf.prefix) && $0.hasSuffix(".part") })
    let space = try DataDirectory.space(location)
    let budget = sharesDisk ? space.total.rawValue / 5 : .max
    guard size <= budget else {
      throw BackupProblem(
        "a backup has \(ByteCount(size)), which is more than a fifth of the disk of \(location)")
    }
    let needed = size + (sharesDisk ? node.minFree : 0)
    if isOwn, space.free.rawValue < needed { try prune(on: shelf, budget: 0) }
    guard try DataDirectory.space(location).free.rawValue >= needed else {
      throw BackupProblem(
        "\(location) has \(space.free) free, but a backup needs \(ByteCount(needed))")
    }
    let writer = try BackupWriter(path: "\(location)/\(name)", replaces: true)
    var (contents, pace, synced) = (contents, Pace(), UInt64(0))
    while let piece = try contents.next() {
      try writer.append(piece)
      guard writer.count >= synced + (1 << 20) else { continue }
      try writer.sync()
      synced = writer.count
      pace.wait(until: synced)
    }
    pace = Pace()
    _ = try writer.finish { done, _ in pace.wait(until: done) }
    try prune(on: shelf, budget: budget)
  }

  func prune(on shelf: BackupShelf, budget: UInt64) throws {
    var sizes: [String: UInt64] = [:]
    for name in shelf.sorted(try names(on: shelf)) {
      var file = stat()
      if unsafe stat("\(location)/\(name)", &file) == 0 { sizes[name] = UInt64(file.st_size) }
    }
    remove(shelf.surplus(sizes, keep: keep, budget: budget))
  }

  private func remove(_ names: [String]) {
    for name in names { _ = unsafe unlink("\(location)/\(name)") }
  }
}

/// An object lists the backups, because a URL does not show where the bucket's name ends, which a listing
/// request would need.
struct BackupBucket: BackupPlace {
  let location: String
  let keep: Int
  let region: String
  let credentials: Bytes

  var sharesDisk: Bool { false }

  private func connect() throws -> BucketClient {
    try BucketClient(url: location, region: region, credentials: credentials, patience: 30)
  }

  func names(on shelf: BackupShelf) throws -> [String] {
    let index = try connect().expectMissing(shelf.prefix + "index.txt")
    return shelf.sorted(
      String(decoding: index, as: UTF8.self).split(separator: "\n").map(String.init))
  }

  func store(_ contents: BackupContents, size: UInt64, as name: String, on shelf: BackupShelf)
    throws
  {
    let (client, names) = (try connect(), Set(try names(on: shelf) + [name]))
    // S3 accepts 10,000 parts.
    let partSize = max(8 << 20, Int(size / 9_000))
    var (contents, pace, checker, isAtEnd) = (contents, Pace(), BackupChecker(), false)
    try client.put(name) {
      var part = Bytes()
      while !isAtEnd, part.count < partSize {
        if let piece = try contents.next() {
          checker.update(piece)
          part += piece
          continue
        }
        guard checker.damages.isEmpty, let trailer = checker.trailer else {
          throw BackupProblem("the node's own files do not match their checksums")
        }
        (part, isAtEnd) = (part + trailer.encoded(), true)
      }
      pace.wait(until: checker.count)
      return part.isEmpty ? nil : part
    }
    // A bucket with Object Lock refuses a deletion, which is then tried again with the next backup.
    let surplus = shelf.surplus(Dictionary(uniqueKeysWithValues: names.map { ($0, 0) }), keep: keep)
    let remaining = names.subtracting(surplus.filter { (try? client.delete($0)) != nil })
    try client.put(
      shelf.prefix + "index.txt", Bytes(remaining.sorted().map { $0 + "\n" }.joined().utf8))
  }
}
