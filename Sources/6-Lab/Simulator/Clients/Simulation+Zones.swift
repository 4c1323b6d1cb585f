import Checkers
import Cron
import Units
import Workload

extension Simulation {
  /// Installs two time zones whose offset changes during the run: one moves ahead, one back.
  func installZones() {
    var zones: [(name: String, tzif: Bytes)] = []
    for (name, isAhead) in [("Test/Ahead", true), ("Test/Back", false)] {
      let turn = NodeClock.start.seconds + Int64(random.clients.draw(3...9))
      let tzif = SyntheticZone.changing(at: turn, ahead: isAhead)
      zones.append((name, tzif))
      clients.zones[name] = ReferenceZone(tzif: tzif)
    }
    do {
      ask(ClientCommands.setZones(try ZoneBundle(release: "2025b", zones: zones)), .setup)
    } catch {
      fail("the workload's time zones were rejected: \(error)")
    }
  }
}
