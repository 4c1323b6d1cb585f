import Testing
import Units

@testable import Node

@Test func rejectionsWithShortGapsAreOneOverloadEpisode() {
  func at(_ seconds: Int64) -> Monotonic { .zero + .seconds(seconds) }
  var episodes = OverloadEpisodes()
  let begins = [1, 2, 30].map { episodes.count(at: at($0)) }
  let ends = [59, 60, 61].map { episodes.popEnded(at: at($0)) }
  let beginsAgain = episodes.count(at: at(62))
  #expect(begins == [true, false, false])
  #expect(ends == [nil, OverloadEpisodes.Episode(first: at(1), last: at(30), rejected: 3), nil])
  #expect(beginsAgain && episodes.total == 4)
}
