extension QueryStep {
  /// Splits many reads into several rounds, so that other queries can run in between.
  package static func read(
    _ reads: ArraySlice<StoreRead>, perRound: Int, after earlier: QueryRun.Found = [],
    then next: @escaping @Sendable (QueryRun.Found) -> QueryStep
  ) -> QueryStep {
    guard !reads.isEmpty else { return next(earlier) }
    return .read(
      Array(reads.prefix(perRound)),
      QueryRun { found in
        read(reads.dropFirst(perRound), perRound: perRound, after: earlier + found, then: next)
      })
  }
}
