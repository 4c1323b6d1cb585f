public import Units

/// The zones that a cluster uses: names and TZif bytes, identified by the hash of their encoding.
///
/// A bundle is replicated as one value, so that every node computes the same due times. Equal sets
/// of zones have equal encodings, in whatever order they were given.
///
/// ```
/// "CZB1" | release: u8 length, bytes | contents: u32 count, each u32 length, bytes
///        | names: u32 count, each u8 length, bytes, u32 number of its contents
/// ```
/// Little-endian. The contents are in the order in which the sorted names first use them. Each is
/// stored once, since most names are links to others.
public struct ZoneBundle: Hashable, Sendable {
  /// The largest accepted encoding, in bytes. All of tzdata 2025b has 0.4 MB.
  public static let maxEncoding = 4 << 20
  /// The most names that a bundle may have.
  public static let nameLimit = 4_096

  /// For example `2025b`; empty if the source did not name it.
  public let release: String
  /// Sorted.
  public let names: [String]
  /// The hash of the encoding.
  public let hash: Hash128

  private let contents: [Bytes]
  /// For each index in `names`, the index in `contents`.
  private let places: [Int]

  /// Creates a bundle. Every zone is parsed once, so that the bundle has no zone that cannot be
  /// used.
  public init(release: String, zones: [(name: String, tzif: Bytes)]) throws(ZoneError) {
    guard release.utf8.count <= 255 else {
      throw ZoneError(.malformed, "the release name of the zone data is over 255 bytes long")
    }
    guard zones.count <= ZoneBundle.nameLimit else {
      throw ZoneError(.malformed, "\(zones.count) zones are more than \(ZoneBundle.nameLimit)")
    }
    let sorted = zones.sorted { $0.name < $1.name }
    var contents: [Bytes] = []
    var known: [Hash128: Int] = [:]
    var places: [Int] = []
    for (index, zone) in sorted.enumerated() {
      guard (1...255).contains(zone.name.utf8.count) else {
        throw ZoneError(.malformed, "'\(zone.name.prefix(40))' is no name for a zone")
      }
      guard index == 0 || sorted[index - 1].name != zone.name else {
        throw ZoneError(.malformed, "the zone \(zone.name) is given twice")
      }
      let hash = Hash128(of: zone.tzif)
      if let same = known[hash], contents[same] == zone.tzif {
        places.append(same)
        continue
      }
      do {
        _ = try Zone(tzif: zone.tzif)
      } catch {
        throw ZoneError(.malformed, "\(zone.name): \(error.message)", hint: error.hint)
      }
      known[hash] = contents.count
      places.append(contents.count)
      contents.append(zone.tzif)
    }
    self.release = release
    self.names = sorted.map(\.name)
    self.contents = contents
    self.places = places
    let encoded = ZoneBundle.encode(release, names, contents, places)
    guard encoded.count <= ZoneBundle.maxEncoding else {
      throw ZoneError(
        .malformed, "\(encoded.count) bytes of zones are over \(ZoneBundle.maxEncoding)")
    }
    self.hash = Hash128(of: encoded)
  }

  /// Decodes a bundle. Accepts only exactly the bytes that `encoded` returns, and parses every zone
  /// once: some 80 ms for all of tzdata.
  public init(decoding bytes: Bytes) throws(ZoneError) {
    let index = try ZoneBundle(verified: bytes)
    try self.init(
      release: index.release,
      zones: zip(index.names, index.places).map { ($0, index.contents[$1]) })
    guard encoded == bytes else { throw ZoneBundle.damaged }
  }

  /// Decodes bytes that `init(decoding:)` or `init(release:zones:)` has accepted before, such as
  /// those in the log. Reads only names and positions and parses no zone, since a new leader has no
  /// time for more.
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
    var places: [Int] = []
    names.reserveCapacity(Int(nameCount))
    for _ in 0..<nameCount {
      let name = try ZoneBundle.text(&reader)
      guard let index = reader.littleEndian(UInt32.self), index < contentCount,
        names.last.map({ $0 < name }) ?? true
      else { throw ZoneBundle.damaged }
      names.append(name)
      places.append(Int(index))
    }
    guard reader.remaining == 0 else { throw ZoneBundle.damaged }
    self.names = names
    self.contents = contents
    self.places = places
    hash = Hash128(of: bytes)
  }

  private static let damaged = ZoneError(.malformed, "the zone bundle is damaged")

  private static func text(_ reader: inout ByteReader) throws(ZoneError) -> String {
    guard let length = reader.littleEndian(UInt8.self), let raw = reader.take(Int(length)),
      let text = String(validating: raw, as: UTF8.self)
    else { throw damaged }
    return text
  }

  public var encoded: Bytes { ZoneBundle.encode(release, names, contents, places) }

  /// The TZif bytes of a zone, or nil. O(log names).
  public func tzif(_ name: String) -> Bytes? {
    var low = 0
    var high = names.count
    while low < high {
      let middle = (low + high) / 2
      if names[middle] < name { low = middle + 1 } else { high = middle }
    }
    return low < names.count && names[low] == name ? contents[places[low]] : nil
  }

  /// Parses a zone; callers that need it often should keep it. Every bundle knows "UTC".
  public func zone(named name: String) throws(ZoneError) -> Zone {
    if let bytes = tzif(name) { return try Zone(tzif: bytes) }
    if name == "UTC" { return .utc }
    throw ZoneError(
      .unknown, "the time zone '\(name.prefix(64))' is not known",
      hint: ZoneHint.of(name, among: names))
  }

  /// This bundle, with the names added that only `old` has.
  ///
  /// Some systems leave out obsolete names (`US/Pacific`, `Asia/Calcutta`) that schedules still
  /// use. They were links, so such a name gets the new data of the zones that had the same data in
  /// `old`. If there are no such zones, or their data differs by now, the name keeps its old data.
  public func keepingNames(of old: ZoneBundle) throws(ZoneError) -> ZoneBundle {
    let own = Set(names)
    let lost = old.names.indices.filter { !own.contains(old.names[$0]) }
    if lost.isEmpty { return self }
    var zones = zip(names, places).map { (name: $0, tzif: contents[$1]) }
    for index in lost {
      let same = old.names.indices.filter { old.places[$0] == old.places[index] }
      let successors = Set(same.compactMap { tzif(old.names[$0]) })
      let data = successors.count == 1 ? successors.first : nil
      zones.append((old.names[index], data ?? old.contents[old.places[index]]))
    }
    do { return try ZoneBundle(release: release, zones: zones) } catch {
      throw ZoneError(
        .malformed,
        "with the \(lost.count) zones that are kept from the data in force: \(error.message)")
    }
  }

  private static let magic = Bytes("CZB1".utf8)

  private static func encode(
    _ release: String, _ names: [String], _ contents: [Bytes], _ places: [Int]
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
    for (name, index) in zip(names, places) {
      append(name)
      bytes.append(littleEndian: UInt32(index))
    }
    return bytes
  }
}
