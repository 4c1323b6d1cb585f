import Queries
import StateMachine
import Telemetry
import Units

/// The metric series of consumers. The oldest consumers get their own series. Choosing them by lag
/// would move consumers in and out of the sum, which would look like lost events.
struct ConsumerMetrics {
  private let count: Int
  private var series: [ConsumerStatistics]
  /// The remaining consumers, which are reported together in the last series.
  private let others: ArraySlice<ConsumerStatistics>

  /// - Parameter consumers: sorted by age, oldest first.
  init(_ consumers: [ConsumerStatistics], maxNamed: Int = 200) {
    count = consumers.count
    series = Array(consumers.prefix(maxNamed))
    others = consumers.dropFirst(maxNamed)
    if !others.isEmpty { series.append(ConsumerMetrics.sum(of: others)) }
  }

  /// Adds up the counts and keeps the worst times. The age of a paused consumer's events is
  /// omitted, because it must not trigger an alarm.
  private static func sum(of consumers: ArraySlice<ConsumerStatistics>) -> ConsumerStatistics {
    var sum = ConsumerStatistics()
    sum.name = JobOutcomes.other
    for (_, path) in counts { sum[keyPath: path] = consumers.reduce(0) { $0 + $1[keyPath: path] } }
    sum.oldestPending = consumers.filter { !$0.isPaused }.compactMap(\.oldestPending).min()
    sum.cutTime = consumers.compactMap(\.cutTime).min()
    return sum
  }

  private static var counts: [(MetricFamily, WritableKeyPath<ConsumerStatistics, UInt64>)] {
    [
      (Family.consumerLag, \.lag), (Family.consumerInFlight, \.inFlight),
      (Family.consumerDeadLetters, \.deadLetters), (Family.consumerAcknowledged, \.acknowledged),
      (Family.consumerRedeliveries, \.redeliveries), (Family.consumerLost, \.lost),
    ]
  }

  func write(to text: inout MetricsText, at now: Instant) {
    text.add(Family.consumers, count: count)
    for (family, path) in ConsumerMetrics.counts {
      for consumer in series { text.add(family, [consumer.name], count: consumer[keyPath: path]) }
    }
    for consumer in series {
      text.add(Family.consumerPaused, [consumer.name], flag: consumer.isPaused)
    }
    for consumer in series {
      // Each consumer has its own limit, so lagging cannot be determined from the sum.
      let members = consumer.name == JobOutcomes.other ? others : [consumer]
      text.add(
        Family.consumerLagging, [consumer.name], count: members.count { $0.isLagging(at: now) })
    }
    for consumer in series {
      let age = now - (consumer.oldestPending ?? now)
      text.add(Family.consumerOldestAge, [consumer.name], duration: max(.zero, age))
    }
    for consumer in series {
      guard let cut = consumer.cutTime else { continue }
      text.add(Family.consumerTimeToCut, [consumer.name], duration: max(.zero, cut - now))
    }
  }
}
