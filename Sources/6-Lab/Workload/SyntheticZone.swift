public import Units

/// Time zones that change their offset at a time chosen by a test. The TZif data has no
/// transitions, so its footer, a POSIX rule, applies to all times (RFC 9636, section 3.3).
public enum SyntheticZone {
  /// Returns TZif data for a POSIX rule such as `AAA0BBB,J318/22:13:30,J319/2`.
  public static func tzif(rule: String) -> Bytes {
    func header(times: UInt32, types: UInt32, characters: UInt32) -> Bytes {
      var bytes = Bytes("TZif2".utf8) + Bytes(repeating: 0, count: 15)
      for count in [0, 0, 0, times, types, characters] { bytes.append(bigEndian: UInt32(count)) }
      return bytes
    }
    // The only local time type, for times before any transition: the rule's standard time, offset
    // 0.
    let type: Bytes = [0, 0, 0, 0, 0, 0]
    let body = type + Bytes("AAA\0".utf8)
    let block = header(times: 0, types: 1, characters: 4) + body
    return block + block + Bytes("\n\(rule)\n".utf8)
  }

  /// Returns a zone whose clocks jump one hour ahead or back at `second`, a Unix time between 1970
  /// and 2100. Its standard time is UTC.
  public static func changing(at second: Int64, ahead: Bool) -> Bytes {
    let day = second.flooredQuotient(dividingBy: 86_400)
    let date = CivilDate(daysSinceEpoch: day)
    let newYear = CivilDate(year: date.year, month: 1, day: 1).daysSinceEpoch
    func time(_ seconds: Int64) -> String {
      "\(seconds / 3_600):\(seconds / 60 % 60):\(seconds % 60)"
    }
    // Use the POSIX form `n`: the day of the year from zero, counting 29 February.
    let own = "\(day - newYear)/\(time(second - day * 86_400))"
    let back = "\(day - newYear)/\(time(second - day * 86_400 + 3_600))"
    let other = "\((day - newYear + 180) % 365)/0"
    return tzif(rule: ahead ? "AAA0BBB,\(own),\(other)" : "AAA0BBB,\(other),\(back)")
  }
}
