internal import Messages
internal import Node
internal import Queries
internal import StateMachine
internal import Units

/// Caches the schemas of jobs and event types by version, and remembers which jobs have none. Use
/// it only on the event loop.
final class SchemaCache {
  private struct Entry {
    var number: UInt64
    var definition: PayloadRule.Definition
    var schema: PayloadSchema? { definition.schema }
  }

  private var entries: [RecordID: Entry] = [:]
  /// An estimate of the bytes that were added since the cache was last emptied.
  private var weight = 0

  /// The cache is emptied at this weight, which also removes deleted jobs.
  private static let maxWeight = 128 << 20

  /// Returns nil if the job has no schema or does not exist.
  func schema(of job: JobReference, at node: Node) -> PayloadSchema? {
    definition(of: job, at: node)?.schema
  }

  /// Returns nil if the job does not exist.
  func definition(of job: JobReference, at node: Node) -> PayloadRule.Definition? {
    guard let stamp = node.stamp(of: job) else { return nil }
    let known = entries[stamp.job]
    if let known, known.number == stamp.number { return known.definition }
    let schema = node.readMachine { $0.payloadSchema(ofJob: stamp.job) }.map { found in
      known?.schema.flatMap { $0.source == found.schema && $0.name == found.job ? $0 : nil }
        ?? PayloadSchema(job: found.job, source: found.schema)
    }
    let definition = PayloadRule.Definition(
      schema, node.readMachine { $0.definedJob(stamp.job) } ?? Job())
    store(Entry(number: stamp.number, definition: definition), of: stamp.job)
    return definition
  }

  func schema(ofEvent name: String, at node: Node) -> PayloadSchema? {
    guard let found = node.readMachine({ $0.schema(ofEvent: name) }) else { return nil }
    if let known = entries[found.id], known.number == found.version { return known.schema }
    let schema = PayloadSchema(eventType: found.type, source: found.source)
    store(Entry(number: found.version, definition: .init(schema, Job())), of: found.id)
    return schema
  }

  private func store(_ entry: Entry, of id: RecordID) {
    if weight > SchemaCache.maxWeight { (entries, weight) = ([:], 0) }
    weight += 256 + (entry.schema.map { 8_192 + 16 * $0.source.count } ?? 0)
    weight += entry.definition.steps.reduce(0) { $0 + 256 + $1.payload.count + $1.inputs.textBytes }
    entries[id] = entry
  }
}
