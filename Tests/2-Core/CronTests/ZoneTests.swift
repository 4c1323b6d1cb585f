import Cron
import Foundation
import TestKit
import Testing
import Units

@Suite struct ZoneTests {
  /// Compares the offsets with those that Python's `zoneinfo` reads from the same files.
  /// `Zones/table.py` writes the table.
  @Test func offsetsMatchPythonsZoneinfo() throws {
    let table = try String(
      contentsOf: CaseFiles.directory.appendingPathComponent("Zones/table.txt"), encoding: .utf8)
    var zones: [String: Zone] = [:]
    var lines = 0
    for line in table.split(separator: "\n") {
      let parts = line.split(separator: " ")
      let name = String(parts[0])
      let zone = try zones[name] ?? TestZones.zone(name)
      zones[name] = zone
      let second = try #require(Int64(parts[1]))
      let segment = zone.segment(at: second)
      #expect("\(segment.offset)" == parts[2], "\(line)")
      #expect(segment.abbreviation == parts[4], "\(line)")
      #expect(segment.start <= second && second < segment.end, "\(line)")
      lines += 1
    }
    #expect(lines > 500)
  }

  @Test(arguments: TestZones.names) func segmentsAreContiguous(name: String) throws {
    let zone = try TestZones.zone(name)
    var current = zone.segment(at: Int64(0))
    while current.end < 10_000_000_000 {
      let following = zone.segment(at: current.end)
      try #require(following.start == current.end)
      #expect(zone.segment(at: following.start - 1) == current)
      current = following
    }
  }

  /// A truncated or damaged file gives an error or a zone, but never a trap.
  @Test(arguments: ["Europe/Berlin", "Africa/Casablanca"]) func damagedFileNeverTraps(name: String)
    throws
  {
    let bytes = try TestZones.tzif(name)
    for count in 0..<bytes.count { _ = try? Zone(tzif: Bytes(bytes.prefix(count))) }
    #expect(throws: ZoneError.self) { try Zone(tzif: Bytes(bytes.dropLast())) }
    var generator = SeededGenerator(seed: 3)
    for _ in 0..<5_000 {
      var damaged = bytes
      damaged[Int(generator.below(UInt64(bytes.count)))] = UInt8(generator.below(256))
      if let zone = try? Zone(tzif: damaged) {
        _ = zone.segment(at: Int64(generator.below(8_000_000_000)))
      }
    }
  }

  @Test func bundleRoundTripsAndFindsZones() throws {
    let zones = try TestZones.names.map { ($0, try TestZones.tzif($0)) }
    let aliased = zones + [("Europe/Rome", try TestZones.tzif("Europe/Berlin"))]
    let bundle = try ZoneBundle(release: "2025b", zones: aliased)
    #expect(bundle.hash == (try ZoneBundle(release: "2025b", zones: aliased.reversed())).hash)
    #expect(bundle.hash != (try ZoneBundle(release: "2025b", zones: zones)).hash)
    #expect(try ZoneBundle(decoding: bundle.encoded) == bundle)
    #expect(bundle.encoded.count < zones.reduce(0) { $0 + $1.1.count } + 400)
    #expect(try bundle.zone(named: "Europe/Rome") == TestZones.zone("Europe/Berlin"))
    #expect(try bundle.zone(named: "UTC") == .utc)

    let near = try #require(throws: ZoneError.self) { try bundle.zone(named: "Europe/Belrin") }
    #expect(near.reason == .unknown)
    #expect(
      near.description == "unknown time zone 'Europe/Belrin'; did you mean Europe/Berlin?")
    let far = try #require(throws: ZoneError.self) { try bundle.zone(named: "Mars/Olympus") }
    #expect(far.hint == "use an IANA name such as Europe/Berlin, or UTC")

    for count in stride(from: 0, to: bundle.encoded.count, by: 97) {
      #expect(throws: ZoneError.self) {
        try ZoneBundle(decoding: Bytes(bundle.encoded.prefix(count)))
      }
    }
    #expect(throws: ZoneError.self) {
      try ZoneBundle(release: "", zones: [("A/B", Bytes("TZif".utf8))])
    }
    #expect(throws: ZoneError.self) { try ZoneBundle(release: "", zones: zones + zones) }
  }

  @Test(
    arguments: [
      ("GMT+2", "Etc/GMT-2"), ("UTC-5", "Etc/GMT+5"), ("+05:30", "a location such as"),
      ("PST", "America/Los_Angeles"), ("Z", "UTC"), ("Asia/Beijing", "Asia/Shanghai"),
      ("IST", "Asia/Kolkata, Asia/Jerusalem or Europe/Dublin"), ("europe/berlin", "Europe/Berlin"),
      ("Berlin", "Europe/Berlin"), ("Europe/Dubln", "Europe/Dublin"), ("XYZ", "an IANA name"),
    ] as [(String, String)])
  func unknownNameGetsAFittingHint(_ name: String, _ hinted: String) throws {
    let zones = try TestZones.names.map { ($0, try TestZones.tzif($0)) }
    let berlin = try TestZones.tzif("Europe/Berlin")
    let bundle = try ZoneBundle(
      release: "", zones: zones + [("Etc/GMT+2", berlin), ("EST", berlin), ("Asia/Beirut", berlin)])
    let error = try #require(throws: ZoneError.self) { try bundle.zone(named: name) }
    #expect(error.hint.contains(hinted), "\(error.hint)")
  }

  /// An update may lack names that the old data has: Debian 13 moved `US/Pacific` and others to a
  /// separate package. Such a name keeps working and follows the zone that it was an alias of.
  @Test func removedNamesFollowTheirZone() throws {
    let (berlin, dublin) = (
      try TestZones.tzif("Europe/Berlin"), try TestZones.tzif("Europe/Dublin")
    )
    let apia = try TestZones.tzif("Pacific/Apia")
    let old = try ZoneBundle(
      release: "2025b",
      zones: [
        ("New", berlin), ("Old", berlin), ("Alone", apia), ("A", dublin), ("B", dublin),
        ("C", dublin),
      ])
    // The update gives `New` other rules, and gives `A` and `B`, which had the same rules,
    // different ones.
    let update = try ZoneBundle(
      release: "2026a", zones: [("New", dublin), ("A", berlin), ("B", apia), ("Added", apia)])
    let kept = try update.keepingNames(of: old)
    #expect(kept.release == "2026a")
    #expect(kept.names == ["A", "Added", "Alone", "B", "C", "New", "Old"])
    #expect(kept.tzif("Old") == dublin)
    #expect(kept.tzif("Alone") == apia && kept.tzif("C") == dublin)
    // The same update again changes nothing.
    #expect(try update.keepingNames(of: kept).hash == kept.hash)
    #expect(try kept.keepingNames(of: old) == kept)
  }
}
