import Definitions
public import Messages
import Units

/// A label that a job declares as indexed.
struct DeclaredLabel: Sendable {
  let key: String
  let hash: UInt64
  let pointer: PayloadPointer?

  static func all(of definition: JobDefinition) -> [DeclaredLabel] {
    ((try? Job(decoding: definition.resource))?.indexedLabels ?? []).map {
      DeclaredLabel(
        key: $0.key, hash: ExecutionIndex.hash(key: Bytes($0.key.utf8)[...]),
        pointer: $0.pointer.isEmpty ? nil : PayloadPointer($0.pointer))
    }
  }
}

extension StateMachine {
  /// Returns the labels of an ended execution, except those that were taken from its payload. Used
  /// for a requeue that replaces the payload.
  public func ownLabels(of source: RequeueSource) -> [Label] {
    guard let job = jobs.slot(of: source.job) else { return source.labels }
    let taken = DeclaredLabel.all(of: jobs[version: jobs[job: job].current].definition).compactMap {
      declared in declared.pointer?.label(in: source.payload).map { Label(declared.key, $0) }
    }
    return source.labels.filter { !taken.contains($0) }
  }

  /// Adds to a new execution the labels that its job takes from the payload.
  /// - Returns: the hashes of the execution's indexed labels.
  mutating func indexLabels(
    of new: inout NewExecution, _ id: RecordID, version: Int32, _ output: inout ApplyOutput
  ) -> [UInt64] {
    for declared in jobs.declaredLabels(of: version) {
      searchIndex.declare(declared.hash, &output)
      if let pointer = declared.pointer { new.addLabel(declared.key, at: pointer) }
    }
    if new.labels.isEmpty && new.encodedLabels.isEmpty { return [] }
    var hashes: [UInt64] = []
    if searchIndex.labelKeys.isEmpty {
      searchIndex.noteUnindexed(id)
    } else if new.encodedLabels.isEmpty {
      for label in new.labels {
        searchIndex.note(
          key: Bytes(label.key.utf8)[...], value: Bytes(label.value.utf8)[...], of: id,
          into: &hashes)
      }
    } else {
      var record = RecordReader(new.encodedLabels)
      for _ in 0..<record.items() {
        let key = record.slice(record.count())
        searchIndex.note(key: key, value: record.slice(record.count()), of: id, into: &hashes)
      }
    }
    return hashes
  }
}

extension NewExecution {
  fileprivate mutating func addLabel(_ key: String, at pointer: PayloadPointer) {
    guard contentType.isEmpty || contentType == "application/json",
      let value = pointer.label(in: payload)
    else { return }
    if !encodedLabels.isEmpty {
      var record = RecordReader(encodedLabels)
      labels = record.labels()
      encodedLabels = []
    }
    if labels.contains(where: { $0.key.utf8.elementsEqual(key.utf8) }) { return }
    let index = labels.firstIndex { key.utf8.lexicographicallyPrecedes($0.key.utf8) }
    labels.insert(Label(key, value), at: index ?? labels.count)
  }
}
