public import Units

/// The time zones that a cluster uses, as names with their TZif bytes. A bundle is identified by
/// the hash of its encoding.
///
/// The bundle is replicated as one value, so that every node computes the same scheduled times.
/// Equal sets of zones have equal encodings, regardless of the order in which they were given.
///
/// ```
/// "CZB1" | release: u8 length, bytes | contents: u32 count, each u32 length, bytes
///        | names: u32 count, each u8 length, bytes, u32 number of its contents
/// ```
/// Integers are little-endian. The contents appear in the order in which the sorted names first use
/// them. Identical contents are stored once, because most names are links to other zones.
public struct ZoneBundle: Hashable, Sendable {
  /// The maximum size of the encoding, in bytes. All of tzdata 2025b takes 0.4 MB.
  public static let maxEncoding = 4 << 20
  /// The maximum number of zone names in a bundle.
  public static let nameLimit = 4_096

  /// The tzdata release, such as `2025b`. Empty if the source did not name one.
  public let release: String
  /// The zone names, sorted.
  public let names: [String]
  /// The hash of the encoding.
  public let hash: Hash128

  private let contents: [Bytes]
  /// Maps each index in `names` to an index in `contents`.
  private let contentIndices: [Int]

  /// Creates a bundle. Parses every zone once, so that a bundle never contains an unusable zone.
  public init(release: String, zones: [(name: String, tzif: Bytes)]) throws(ZoneError) {
    guard release.utf8.count <= 255 else {
      throw ZoneError(.malformed, "the release name of the zone data is longer than 255 bytes")
    }
    guard zones.count <= ZoneBundle.nameLimit else {
      throw ZoneError(
        .malformed,
        """
        the zone data has \(zones.count) zones, which exceeds the limit of \
        \(ZoneBundle.nameLimit)
        """)
    }
    let sorted = zones.sorted { $0.name < $1.name }
    var contents: [Bytes] = []
    var known: [Hash128: Int] = [:]
    var contentIndices: [Int] = []
    for (index, zone) in sorted.enumerated() {
      guard (1...255).contains(zone.name.utf8.count) else {
        throw ZoneError(
          .malformed, "invalid zone name '\(zone.name.prefix(40))': a name must have 1 to 255 bytes"
        )
      }
      guard index == 0 || sorted[index - 1].name != zone.name else {
        throw ZoneError(.malformed, "the zone \(zone.name) appears twice in the zone data")
      }
      let hash = Hash128(of: zone.tzif)
      if let same = known[hash], contents[same] == zone.tzif {
        contentIndices.append(same)
        continue
      }
      do {
        _ = try Zone(tzif: zone.tzif)
      } catch {
        throw ZoneError(.malformed, "\(zone.name): \(error.message)", hint: error.hint)
      }
      known[hash] = contents.count
      contentIndices.append(contents.count)
      contents.append(zone.tzif)
    }
    self.release = release
    self.names = sorted.map(\.name)
    self.contents = contents
    self.contentIndices = contentIndices
    let encoded = ZoneBundle.encode(release, names, contents, contentIndices)
    guard encoded.count <= ZoneBundle.maxEncoding else {
      throw ZoneError(
        .malformed,
        """
        the zone data has \(encoded.count) bytes, which exceeds the limit of \
        \(ZoneBundle.maxEncoding)
        """)
    }
    self.hash = Hash128(of: encoded)
  }

  /// Decodes a bundle. Accepts only the exact bytes that `encoded` would return, and parses every
  /// zone once, which takes about 80 ms for all of tzdata.
  public init(decoding bytes: Bytes) throws(ZoneError) {
    let index = try ZoneBundle(verified: bytes)
    try self.init(
      release: index.release,
      zones: zip(index.names, index.contentIndices).map { ($0, index.contents[$1]) })
    guard encoded == bytes else { throw ZoneBundle.damaged }
  }

  /// Decodes bytes that `init(decoding:)` or `init(release:zones:)` has already accepted, such as a
  /// bundle in the log. Reads only the names and positions and parses no zone, so that a new leader
  /// is not delayed.
  public init(verified bytes: Bytes) throws(ZoneError) {
    guard bytes.count <= ZoneBundle.maxEncoding else { throw ZoneBundle.damaged }
    var reader = ByteReader(bytes)
    guard reader.take(4).map({ $0.elementsEqual(ZoneBundle.magic) }) ?? false else {
      throw ZoneBundle.damaged
    }
    release = try ZoneBundle.text(&reader)
    guard let contentCount = reader.littleEndian(UInt32.self), contentCount <= ZoneBundle.nameLimit
    else { throw ZoneBundle.damaged }
    var contents: [Bytes] = []
    contents.reserveCapacity(Int(contentCount))
    for _ in 0..<contentCount {
      guard let length = reader.littleEndian(UInt32.self), let raw = reader.take(Int(length)) else {
        throw ZoneBundle.damaged
      }
      contents.append(Bytes(raw))
    }
    guard let nameCount = reader.littleEndian(UInt32.self), nameCount <= ZoneBundle.nameLimit else {
      throw ZoneBundle.damaged
    }
    var names: [String] = []
    var contentIndices: [Int] = []
    names.reserveCapacity(Int(nameCount))
    for _ in 0..<nameCount {
      let name = try ZoneBundle.text(&reader)
      guard let index = reader.littleEndian(UInt32.self), index < contentCount,
        names.last.map({ $0 < name }) ?? true
      else { throw ZoneBundle.damaged }
      names.append(name)
      contentIndices.append(Int(index))
    }
    guard reader.remaining == 0 else { throw ZoneBundle.damaged }
    self.names = names
    self.contents = contents
    self.contentIndices = contentIndices
    hash = Hash128(of: bytes)
  }

  private static let damaged = ZoneError(.malformed, "the zone bundle is damaged")

  private static func text(_ reader: inout ByteReader) throws(ZoneError) -> String {
    guard let length = reader.littleEndian(UInt8.self), let raw = reader.take(Int(length)),
      let text = String(validating: raw, as: UTF8.self)
    else { throw damaged }
    return text
  }

  public var encoded: Bytes { ZoneBundle.encode(release, names, contents, contentIndices) }

  /// Returns the TZif bytes of a zone, or nil if the bundle lacks it. O(log names).
  public func tzif(_ name: String) -> Bytes? {
    var low = 0
    var high = names.count
    while low < high {
      let middle = (low + high) / 2
      if names[middle] < name { low = middle + 1 } else { high = middle }
    }
    return low < names.count && names[low] == name ? contents[contentIndices[low]] : nil
  }

  /// Parses the zone with the given name. Callers that need a zone often should cache it. "UTC" is
  /// available in every bundle.
  public func zone(named name: String) throws(ZoneError) -> Zone {
    if let bytes = tzif(name) { return try Zone(tzif: bytes) }
    if name == "UTC" { return .utc }
    throw ZoneError(
      .unknown, "unknown time zone '\(name.prefix(64))'",
      hint: ZoneHint.of(name, among: names))
  }

  /// Returns this bundle, extended with the names that only `old` has.
  ///
  /// Some systems omit obsolete names (`US/Pacific`, `Asia/Calcutta`) that schedules still use.
  /// These names were links, so each gets the new data of the zones that had the same data in
  /// `old`. If there are no such zones, or their new data differs, the name keeps its old data.
  public func keepingNames(of old: ZoneBundle) throws(ZoneError) -> ZoneBundle {
    let own = Set(names)
    let lost = old.names.indices.filter { !own.contains(old.names[$0]) }
    if lost.isEmpty { return self }
    var zones = zip(names, contentIndices).map { (name: $0, tzif: contents[$1]) }
    for index in lost {
      let same = old.names.indices.filter { old.contentIndices[$0] == old.contentIndices[index] }
      let successors = Set(same.compactMap { tzif(old.names[$0]) })
      let data = successors.count == 1 ? successors.first : nil
      zones.append((old.names[index], data ?? old.contents[old.contentIndices[index]]))
    }
    do { return try ZoneBundle(release: release, zones: zones) } catch {
      throw ZoneError(
        .malformed,
        """
        the new zone data lacks \(lost.count) zones that the cluster has now, and they cannot be \
        carried over: \(error.message)
        """)
    }
  }

  private static let magic = Bytes("CZB1".utf8)

  private static func encode(
    _ release: String, _ names: [String], _ contents: [Bytes], _ contentIndices: [Int]
  ) -> Bytes {
    var bytes = magic
    func append(_ text: String) {
      bytes.append(UInt8(text.utf8.count))
      bytes.append(contentsOf: text.utf8)
    }
    append(release)
    bytes.append(littleEndian: UInt32(contents.count))
    for content in contents {
      bytes.append(littleEndian: UInt32(content.count))
      bytes.append(contentsOf: content)
    }
    bytes.append(littleEndian: UInt32(names.count))
    for (name, index) in zip(names, contentIndices) {
      append(name)
      bytes.append(littleEndian: UInt32(index))
    }
    return bytes
  }
}
