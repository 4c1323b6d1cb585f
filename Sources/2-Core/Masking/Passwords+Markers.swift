package import Messages
package import Units

/// Finds the markers in a definition that was copied from a viewer's response. Storing one would replace
/// a password.
extension Passwords {
  /// Returns the path of the first field that has a marker where a password would be hidden.
  package static func fieldWithMarker(in job: Job) -> String? {
    func field(
      _ command: String, _ maps: [(String, [Label])], _ documents: [(String, Bytes)]
    ) -> String? {
      if hasMarker(command, hiding(inText:)) { return "command" }
      for (path, map) in maps {
        let found = map.first { one in hasMarker(one.value) { hiding($0, named: one.key) } }
        if let found { return "\(path).\(found.key)" }
      }
      return documents.first { hasMarker(inDocument: $0.1) }?.0
    }
    if hasMarker(job.input, hiding(inText:)) { return "input" }
    for (index, step) in job.steps.enumerated() {
      let maps = [("environment", step.environment), ("launcher_options", step.launcherOptions)]
      if let path = field(step.command, maps, [("payload", step.payload)]) {
        return "steps[\(index)].\(path)"
      }
    }
    return field(
      job.command, Job.passwordMaps.map { ($0.path, job[keyPath: $0.member]) },
      [("config", job.config), ("payload_schema", job.payloadSchema)])
  }

  package static func hasMarker(inDocument bytes: Bytes) -> Bool {
    bytes.contains(UInt8(ascii: "*"))
      && hasMarker(String(decoding: bytes, as: UTF8.self)) {
        String(decoding: Passwords().hiding(in: Bytes($0.utf8)), as: UTF8.self)
      }
  }

  /// Puts a made-up password in place of each marker, and returns whether `hide` removes one. Other
  /// stars, as in `echo '*** done ***'`, therefore do not count.
  private static func hasMarker(_ text: String, _ hide: (String) -> String) -> Bool {
    let (star, sample) = (UInt8(ascii: "*"), Bytes("Xq7Kp2Lm9Zr4Tv8Wd5".utf8))
    guard text.utf8.contains(star) else { return false }
    var (filled, stars, markers) = (Bytes(), 0, 0)
    func endStars() {
      let isMarker = stars == Masker.marker.utf8.count
      filled += isMarker ? sample : Bytes(repeating: star, count: stars)
      (stars, markers) = (0, markers + (isMarker ? 1 : 0))
    }
    for byte in text.utf8 {
      if byte == star {
        stars += 1
      } else {
        if stars > 0 { endStars() }
        filled.append(byte)
      }
    }
    endStars()
    guard markers > 0 else { return false }
    let shown = Bytes(hide(String(decoding: filled, as: UTF8.self)).utf8)
    return shown.indices.count { shown[$0...].starts(with: sample) } < markers
  }
}
