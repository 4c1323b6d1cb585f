import Simulator
import TestKit
import Testing
import Units

/// Disks lose bodies of entries while their nodes are down. Votes go on, nothing wrong is served,
/// and the nodes fetch the lost bodies from others.
@Suite struct DamageTests {
  @Test func damagedBodiesAreFetched() {
    var flips = 0
    let seeds = UInt64(1_000)..<1_006
    let sample = Sample.oneIn(3, of: seeds)
    // Not every seed damages a body, so further seeds run until one has.
    let others = seeds.filter { !sample.contains($0) }
    for seed in sample + others where flips == 0 || sample.contains(seed) {
      var options = SimulatorOptions()
      options.with = FaultKinds([.flippedBody, .kill])
      let outcome = Simulation(seed: seed, options: options).run()
      #expect(outcome.violation == nil, "seed \(seed): \(outcome.violation ?? "")")
      flips += outcome.coverage[FaultKind.flippedBody.rawValue]
    }
    #expect(flips > 0, "no body was damaged")
  }
}
