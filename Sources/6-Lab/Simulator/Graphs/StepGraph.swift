import Messages
import Units

/// A job with random steps, and the order that the manual promises for them.
struct StepGraph {
  private(set) var job: Job
  /// For each step, the indexes of the steps that it waits for, directly or indirectly.
  private(set) var earlier: [Set<Int>] = []

  /// - Parameter nested: the job that some steps run instead of a command.
  init(_ name: String, nested: String?, _ random: inout SeededGenerator) {
    job = Job(name: name)
    job.placement = Placement(required: "role = web")
    job.childPolicy = random.pick([.failParent, .failParent, .continue, .ignore]) ?? .failParent
    job.retry = RetryPolicy(
      retries: random.happens(250) ? 1 : 0, backoff: .fixed, delay: .seconds(1))
    job.workspace = nested != nil && random.happens(250)
    if random.happens(500) { job.pools = [PoolClaim(pool: GraphModel.pool.name, units: 1)] }
    if nested != nil, random.happens(600) {
      job.concurrency = Concurrency(limitPerKey: 1, keyPointer: "/key")
    }
    for index in 0..<Int(random.draw(nested == nil ? 2...3 : 3...6)) {
      var step = FlowStep(name: "s\(index)")
      if let nested, random.happens(150) { step.job = nested } else { step.command = "true" }
      if index > 0, random.happens(500) { step.when = random.happens(700) ? .always : .failure }
      if step.job.isEmpty, random.happens(150) { step.on = "role = lb" }
      step.allowFailure = random.happens(100)
      earlier.append([])
      for need in 0..<index where random.happens(step.isCleanup ? 300 : 500) {
        step.needs.append("s\(need)")
        order(index, after: need)
      }
      job.steps.append(step)
    }
    let (steps, all) = (job.steps, job.steps.indices)
    let implied = all.reversed().filter { steps[$0].isCleanup && steps[$0].needs.isEmpty }
    for index in implied {
      for other in all where !steps[other].isCleanup { order(index, after: other) }
    }
    for index in implied where steps[index].when == .always {
      for other in all where steps[other].when == .failure { order(index, after: other) }
    }
    for index in all where steps[index].isCleanup && random.happens(500) {
      let work = random.pick(earlier[index].sorted().filter { !steps[$0].isCleanup })
      if let work, random.happens(700) { job.steps[index].undoes = [steps[work].name] }
      job.steps[index].undoesNothing = job.steps[index].undoes.isEmpty
    }
  }

  /// Makes a step wait for another one, unless that would close a cycle.
  private mutating func order(_ step: Int, after need: Int) {
    guard !earlier[need].contains(step) else { return }
    let added = earlier[need].union([need])
    for index in earlier.indices where index == step || earlier[index].contains(step) {
      earlier[index].formUnion(added)
    }
  }

  var lines: [String] {
    let limits = "pools \(job.pools.count), limit per key \(job.concurrency?.limitPerKey ?? 0)"
    return ["job \(job.name): \(job.childPolicy), workspace \(job.workspace), \(limits)"]
      + job.steps.map { "  \($0.text)" }
  }
}
