package import Units

/// Reads a time like `2026-03-01T00:00:00Z`, with or without decimals.
package func time(_ text: String) -> Instant {
  let parts = text.split { !$0.isNumber }
  let numbers = parts.compactMap { Int64($0) }
  precondition((6...7).contains(parts.count) && numbers.count == parts.count, "no time: \(text)")
  let date = CivilDate(year: numbers[0], month: Int(numbers[1]), day: Int(numbers[2]))
  let second = numbers[3] * 3_600 + numbers[4] * 60 + numbers[5]
  let fraction = parts.count == 7 ? Int64((parts[6] + "000000").prefix(6)) ?? 0 : 0
  return Instant(
    microseconds: (date.daysSinceEpoch * 86_400 + second) * 1_000_000 + fraction)
}
