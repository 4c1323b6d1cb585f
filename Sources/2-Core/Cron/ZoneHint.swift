import Units

/// Suggests a zone for an unknown name. The guesses are conservative, because a suggestion that is
/// hours off is worse than none.
enum ZoneHint {
  static let general = "use an IANA name such as Europe/Berlin, or UTC"

  static func of(_ name: String, among names: [String]) -> String {
    guard (1...64).contains(name.utf8.count) else { return general }
    let wanted = name.lowercased()
    if ["z", "zulu", "utc", "gmt"].contains(wanted) { return "use UTC" }
    if let offset = offset(wanted) { return fixed(offset) }
    if let zones = abbreviations[wanted] {
      return zones.count == 1
        ? "did you mean \(zones[0])?"
        : "this abbreviation is ambiguous: use " + list(zones)
    }
    let city = wanted.split(separator: "/").last.map(String.init) ?? wanted
    if let known = cities[city] { return "did you mean \(known)?" }
    return nearest(to: wanted, city, among: names).map { "did you mean \($0)?" } ?? general
  }

  // MARK: Offsets

  /// Parses an offset such as `gmt+2`, `utc-03:30`, `+0530` or `etc/utc+2`, and returns it in
  /// minutes east of Greenwich.
  private static func offset(_ text: String) -> Int? {
    var rest = Substring(text)
    if rest.hasPrefix("etc/") { rest = rest.dropFirst(4) }
    for prefix in ["utc", "gmt"] where rest.hasPrefix(prefix) {
      rest = rest.dropFirst(3)
      break
    }
    guard let sign = rest.first, sign == "+" || sign == "-" || sign == "−" else { return nil }
    let digits = rest.dropFirst().filter { $0 != ":" }
    guard (1...4).contains(digits.count), digits.allSatisfy({ $0.isASCII && $0.isNumber }),
      let number = Int(digits)
    else { return nil }
    let minutes = digits.count > 2 ? number / 100 * 60 + number % 100 : number * 60
    return minutes <= 14 * 60 ? (sign == "+" ? minutes : -minutes) : nil
  }

  private static func fixed(_ minutes: Int) -> String {
    let location = "a location such as Europe/Berlin, which also follows daylight saving time"
    guard minutes % 60 == 0, (-12...14).contains(minutes / 60) else { return "use \(location)" }
    let hours = minutes / 60
    if hours == 0 { return "use UTC" }
    let (name, side) = hours > 0 ? ("Etc/GMT-\(hours)", "east") : ("Etc/GMT+\(-hours)", "west")
    return
      """
      use \(location); for a fixed offset of \(abs(hours)) h \(side) of Greenwich, use \(name) \
      (the sign is inverted in these names)
      """
  }

  // MARK: Names

  /// Maps common time zone abbreviations, which are not zone names, to the zones that use them. If
  /// there are several, the hint lists them all.
  private static let abbreviations: [String: [String]] = [
    "pst": ["America/Los_Angeles"], "pdt": ["America/Los_Angeles"], "pt": ["America/Los_Angeles"],
    "mdt": ["America/Denver"], "mt": ["America/Denver"], "cdt": ["America/Chicago"],
    "ct": ["America/Chicago"], "edt": ["America/New_York"], "et": ["America/New_York"],
    "est": ["America/New_York"], "mst": ["America/Denver", "America/Phoenix"],
    "cst": ["America/Chicago", "Asia/Shanghai"], "akst": ["America/Anchorage"],
    "hst": ["Pacific/Honolulu"], "brt": ["America/Sao_Paulo"],
    "art": ["America/Argentina/Buenos_Aires"],
    "bst": ["Europe/London", "Asia/Dhaka"], "cest": ["Europe/Berlin"], "cet": ["Europe/Berlin"],
    "eest": ["Europe/Helsinki", "Europe/Kyiv"], "eet": ["Europe/Helsinki", "Europe/Kyiv"],
    "wet": ["Europe/Lisbon"], "west": ["Europe/Lisbon"], "msk": ["Europe/Moscow"],
    "ist": ["Asia/Kolkata", "Asia/Jerusalem", "Europe/Dublin"], "pkt": ["Asia/Karachi"],
    "sgt": ["Asia/Singapore"], "hkt": ["Asia/Hong_Kong"], "jst": ["Asia/Tokyo"],
    "kst": ["Asia/Seoul"], "aest": ["Australia/Sydney", "Australia/Brisbane"],
    "aedt": ["Australia/Sydney"], "acst": ["Australia/Adelaide", "Australia/Darwin"],
    "awst": ["Australia/Perth"], "nzst": ["Pacific/Auckland"], "nzdt": ["Pacific/Auckland"],
    "sast": ["Africa/Johannesburg"],
  ]

  /// Maps large cities that have no zone named after them to their zone.
  private static let cities: [String: String] = [
    "beijing": "Asia/Shanghai", "peking": "Asia/Shanghai", "shenzhen": "Asia/Shanghai",
    "guangzhou": "Asia/Shanghai", "mumbai": "Asia/Kolkata", "bombay": "Asia/Kolkata",
    "delhi": "Asia/Kolkata", "new_delhi": "Asia/Kolkata", "bangalore": "Asia/Kolkata",
    "bengaluru": "Asia/Kolkata", "hyderabad": "Asia/Kolkata", "chennai": "Asia/Kolkata",
    "osaka": "Asia/Tokyo", "hanoi": "Asia/Ho_Chi_Minh", "abu_dhabi": "Asia/Dubai",
    "munich": "Europe/Berlin", "hamburg": "Europe/Berlin", "frankfurt": "Europe/Berlin",
    "cologne": "Europe/Berlin", "geneva": "Europe/Zurich", "barcelona": "Europe/Madrid",
    "milan": "Europe/Rome", "edinburgh": "Europe/London", "st_petersburg": "Europe/Moscow",
    "san_francisco": "America/Los_Angeles", "seattle": "America/Los_Angeles",
    "las_vegas": "America/Los_Angeles", "dallas": "America/Chicago", "houston": "America/Chicago",
    "austin": "America/Chicago", "boston": "America/New_York", "washington": "America/New_York",
    "miami": "America/New_York", "atlanta": "America/New_York", "philadelphia": "America/New_York",
    "rio_de_janeiro": "America/Sao_Paulo", "cape_town": "Africa/Johannesburg",
  ]

  /// Finds the name that the user probably mistyped. At most one letter in five may differ, so that
  /// the hint does not suggest a different location.
  private static func nearest(to wanted: String, _ city: String, among names: [String]) -> String? {
    let whole = Bytes(wanted.utf8)
    let ownCity = Bytes(city.utf8)
    let isCity = whole == ownCity
    let scored = names.compactMap { candidate -> (Int, String)? in
      let other = Bytes(candidate.lowercased().utf8)
      if other == whole { return (0, candidate) }
      let otherCity = other.split(separator: UInt8(ascii: "/")).last.map { Bytes($0) } ?? other
      // Ignore names of up to three letters, because two that differ in one letter may be hours
      // apart.
      guard min(ownCity.count, otherCity.count) > 3 else { return nil }
      let far = editDistance(ownCity, otherCity)
      guard far <= max(1, otherCity.count / 5) || far == 2 && isSwap(ownCity, otherCity) else {
        return nil
      }
      return (isCity ? far : editDistance(whole, other), candidate)
    }
    return scored.min { $0 < $1 }?.1
  }

  /// Whether the two names differ only by a swap of two adjacent letters.
  private static func isSwap(_ left: Bytes, _ right: Bytes) -> Bool {
    guard left.count == right.count else { return false }
    let differing = left.indices.filter { left[$0] != right[$0] }
    return differing.count == 2 && differing[1] == differing[0] + 1
      && left[differing[0]] == right[differing[1]] && left[differing[1]] == right[differing[0]]
  }

  private static func list(_ zones: [String]) -> String {
    zones.dropLast().joined(separator: ", ") + " or " + (zones.last ?? "")
  }
}

/// Returns the Levenshtein distance, in O(left × right).
private func editDistance(_ left: Bytes, _ right: Bytes) -> Int {
  var row = Array(0...right.count)
  for (i, a) in left.enumerated() {
    var diagonal = row[0]
    row[0] = i + 1
    for (j, b) in right.enumerated() {
      let above = row[j + 1]
      row[j + 1] = min(min(above, row[j]) + 1, diagonal + (a == b ? 0 : 1))
      diagonal = above
    }
  }
  return row[right.count]
}
