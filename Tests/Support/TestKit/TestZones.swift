import Foundation
package import Units

/// Time zone data that is the same on every machine.
package enum TestZones {
  package static let names = [
    "Africa/Casablanca", "America/New_York", "America/Sao_Paulo", "Antarctica/Troll",
    "Asia/Kathmandu", "Australia/Lord_Howe", "Europe/Berlin", "Europe/Dublin", "Pacific/Apia",
  ]

  /// The TZif file of a zone.
  package static func tzif(_ name: String) throws -> Bytes {
    let file = "CronTests/Zones/" + name.replacing("/", with: "-") + ".tzif"
    let tests = URL(filePath: #filePath).deletingLastPathComponent().deletingLastPathComponent()
    return Bytes(try Data(contentsOf: tests.appending(path: file)))
  }
}
