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
    let file = "Tests/2-Core/CronTests/Zones/" + name.replacing("/", with: "-") + ".tzif"
    return Bytes(try Data(contentsOf: URL(filePath: Repository.path(file))))
  }
}
