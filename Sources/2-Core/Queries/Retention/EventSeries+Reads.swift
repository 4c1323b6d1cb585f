package import StateMachine

extension StoreRead {
  package static func events(
    _ offsets: Range<UInt64>, reversed: Bool = false, limit: Int, bytes: Int
  )
    -> StoreRead
  {
    let keys = Keys.Range(
      lower: Keys.key(.event, offsets.lowerBound), upper: Keys.key(.event, offsets.upperBound))
    return .scan(keys, reversed: reversed, limit: limit, bytes: bytes)
  }
}

extension EventSeries {
  package func read(_ offsets: Range<UInt64>, limit: Int) -> StoreRead {
    let lower = max(floor, offsets.lowerBound)
    return .scan(
      Keys.Range(lower: key(lower), upper: key(max(lower, offsets.upperBound))), reversed: false,
      limit: limit, bytes: 4 << 20)
  }
}
