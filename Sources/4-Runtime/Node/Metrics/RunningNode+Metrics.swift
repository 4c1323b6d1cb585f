import Definitions
import Messages
import StateMachine
public import Telemetry
import Units

extension MetricsRegistry {
  /// Creates the registry for one node. Pass it to `NodeOptions.metrics` and
  /// `RunningNode.metricsSource`.
  public static func forNode() -> MetricsRegistry { MetricsRegistry(Family.counted) }
}

extension RunningNode {
  /// The node's metrics and its health, for a `MetricsServer`.
  public func metricsSource(_ registry: MetricsRegistry) -> MetricsSource {
    var source = MetricsSource(
      probe: { answer in self.onLoop { answer($0.whyNotReady) } },
      read: { answer in
        self.onLoop { node in
          let reading = node.readMetrics()
          answer { text in
            registry.write(to: &text)
            reading.write(to: &text)
            ProcessMetrics.write(to: &text)
          }
        }
      })
    source.tokens = { answer in
      self.onLoop { node in
        let directory = node.pipeline.directory
        let (table, isKnown, now) = (directory.table, directory.isKnown, Node.wallClock)
        answer { hash in
          guard isKnown, let holder = table.holder(of: .token(hash)) else { return false }
          return holder.ticket == nil && now < holder.end
            && table.grantedRights(of: holder.principal).hasEverywhere(.viewer)
        }
      }
    }
    return source
  }
}
