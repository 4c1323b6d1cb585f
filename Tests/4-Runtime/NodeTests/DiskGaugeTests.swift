import Storage
import TestKit
import Testing
import Units

@testable import Node

/// How a node reacts to the free space on its disk.
@Suite struct DiskGaugeTests {
  @Test func lowMarkLeavesRoomForOneMergeAboveTheCriticalMark() throws {
    let directory = try TemporaryDirectory()
    var limits = NodeLimits()
    limits.diskReserve = .zero
    let cases: [(low: ByteCount?, critical: ByteCount, tables: ByteCount, marked: ByteCount)] = [
      (.mebibytes(10), .mebibytes(4), .zero, .mebibytes(10)),
      (.mebibytes(10), .mebibytes(4), .mebibytes(6), .mebibytes(10)),
      (.mebibytes(10), .mebibytes(4), .mebibytes(100), .mebibytes(104)),
      (.mebibytes(10), .mebibytes(4), .gibibytes(100), .mebibytes(772)),
      // A first mark below the second one has no effect.
      (.zero, .mebibytes(4), .zero, .mebibytes(4)),
      (.zero, .zero, .zero, .zero),
    ]
    for item in cases {
      limits.diskLow = item.low
      limits.diskCritical = item.critical
      let gauge = DiskGauge().measure(directory.path, limits, tables: item.tables)
      #expect(gauge.error == nil)
      #expect(gauge.thresholds.low == item.marked, "\(item)")
      #expect(gauge.thresholds.critical == item.critical)
      #expect(gauge.free > .zero && gauge.level == .normal)
    }
  }

  @Test func reserveIsReleasedStepByStepBelowTheCriticalMark() throws {
    let directory = try TemporaryDirectory()
    var limits = NodeLimits()
    limits.diskReserve = .mebibytes(4)
    limits.diskCritical = .zero
    limits.diskLow = .zero
    var gauge = DiskGauge().measure(directory.path, limits, tables: .zero)
    #expect(gauge.reserve == .mebibytes(1) && gauge.level == .normal)
    for _ in 0..<4 { gauge = gauge.measure(directory.path, limits, tables: .zero) }
    #expect(gauge.reserve == .mebibytes(4))
    limits.diskCritical = .gibibytes(1 << 20)
    for left in [UInt64(3), 2, 1, 0, 0] {
      gauge = gauge.measure(directory.path, limits, tables: .zero)
      #expect(gauge.level == .critical)
      #expect(gauge.reserve == .mebibytes(left))
    }
    #expect(gauge.measure(directory.path + "/none", limits, tables: .zero).error != nil)
  }

  @Test func mergeForRoomStopsEarlyAndIsRetriedLessAndLessOften() {
    var gauge = DiskGauge()
    gauge.thresholds = SpaceThresholds(
      low: .mebibytes(100), critical: .mebibytes(20), reserve: .zero)
    gauge.level = .low
    gauge.free = .mebibytes(90)
    var reclaiming = Reclaiming()
    reclaiming.begin(gauge)
    #expect(reclaiming.isInProgress && reclaiming.minimumFree == .mebibytes(40))
    reclaiming.end(at: .zero)
    #expect(!reclaiming.isInProgress && reclaiming.nextStart == .zero + .seconds(2))
    // Below the second mark, a merge may take only half of the free space.
    gauge.level = .critical
    gauge.free = .mebibytes(10)
    for rest in [Int64(4), 8, 16, 32, 64, 128, 256, 512, 600, 600] {
      reclaiming.begin(gauge)
      #expect(reclaiming.minimumFree == .mebibytes(5))
      reclaiming.isStopped = true
      reclaiming.end(at: .zero)
      #expect(reclaiming.nextStart == .zero + .seconds(rest))
    }
    reclaiming.begin(gauge)
    reclaiming.end(at: .zero)
    #expect(reclaiming.nextStart == .zero + .seconds(2))
  }
}
