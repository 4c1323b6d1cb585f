import Testing
import Units

@testable import Worker

@Suite struct StartWatchTests {
  struct Scene: Sendable {
    var trialTime = TimeSpan.hours(1)
    var passes = true
    var timeout = TimeSpan.hours(1)
    var isStopped = false
    var handBacks = 0
    var downloadTime = TimeSpan.zero
    var unpackTime = TimeSpan.zero
    /// What happens to an attempt that never starts, and after how many milliseconds.
    var fate: String
  }

  static let scenes = [
    Scene(fate: "blocked 6000"),
    Scene(trialTime: .seconds(1), passes: false, fate: "blocked 2000"),
    Scene(timeout: .seconds(4), fate: "blocked 3000"),
    Scene(isStopped: true, fate: "blocked 2000"),
    Scene(handBacks: 3, fate: "blocked 30000"),
    Scene(downloadTime: .hours(1), fate: "blocked 6000"),
    Scene(unpackTime: .seconds(60), fate: "blocked 65000"),
    Scene(trialTime: .zero, fate: "stalled 30000"),
    Scene(trialTime: .zero, timeout: .seconds(4), fate: "waits"),
    Scene(trialTime: .zero, handBacks: 2, fate: "waits"),
    Scene(trialTime: .zero, downloadTime: .seconds(60), fate: "stalled 90000"),
    Scene(trialTime: .seconds(4), downloadTime: .hours(1), fate: "waits"),
  ]

  @Test(arguments: scenes) func onlyAttemptsWithoutProgressAreHandedBack(_ scene: Scene) {
    var (watch, fate, trialEnd) = (StartWatch(), "waits", Monotonic.distantFuture)
    var time = TimeSpan.zero
    while fate == "waits", time < min(scene.timeout, .minutes(5)) {
      time = time + watch.limits.checkInterval
      let now = Monotonic.zero + time
      if watch.isTrialRunning, now >= trialEnd { watch.trialEnded(passed: scene.passes, now: now) }
      if time <= scene.unpackTime { watch.extendTrial(now: now) }
      let attempt = StartWatch.Waiting(
        token: 1, since: .zero, deadline: Monotonic.zero + scene.timeout,
        isStopped: scene.isStopped,
        isProgressing: time <= max(scene.downloadTime, scene.unpackTime), handBacks: scene.handBacks
      )
      let decision = watch.check([attempt], isPaused: false, now: now)
      if decision.beginsTrial {
        watch.trialBegan(now: now)
        trialEnd = now + scene.trialTime
      }
      if decision.blocked == [1] { fate = "blocked \(time.milliseconds)" }
      if decision.stalled == [1] { fate = "stalled \(time.milliseconds)" }
    }
    #expect(fate == scene.fate)
  }

  @Test func workerWithAProblemTakesNoWorkButKeepsItsRunningAttempts() {
    var worker = SimulatedWorker.connected(capacity: 3)
    worker.lease(1)
    worker.step(.problem("the disk hangs"))
    #expect(worker.messages.map(\.body).contains(.credit(0)) && worker.beats.count == 1)
    #expect(worker.commands.isEmpty)
    worker.lease(2)
    #expect(worker.started.isEmpty && worker.endReports.map(\.failure?.reason) == ["NOT_STARTED"])
    worker.step(.problem(nil))
    #expect(worker.credit == 2)
  }
}
