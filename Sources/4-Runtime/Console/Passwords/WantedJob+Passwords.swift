import JobFiles
import Masking
import Messages
import Units

extension WantedJob {
  /// Returns the job with the stored passwords in place of the markers that the user has left in it.
  func restoringPasswords(of original: PortableJob) throws -> WantedJob {
    let (shown, stored) = (original.specWithoutPasswords, original.spec)
    guard shown != stored else { return self }
    var wanted = self
    wanted.job = try FieldValues(of: job).restoring(shown.job, stored.job, in: source).message()
    let restored = try schedules.map { FieldValues(of: $0.schedule) }
      .restoring(shown.schedules, stored.schedules, in: schedules.map(\.source))
    for index in restored.indices {
      wanted.schedules[index].schedule = try restored[index].message()
    }
    return wanted
  }
}

extension [FieldValues] {
  /// Matches steps or schedules by name. A renamed one is recognized only if no other name changes.
  fileprivate func restoring(_ shown: Self, _ stored: Self, in sources: [FileObject]) throws -> Self
  {
    let (names, oldNames) = (map { $0.text("name") }, shown.map { $0.text("name") })
    let gone = oldNames.indices.filter { !names.contains(oldNames[$0]) }
    let renamed = gone.count == 1 && count == shown.count ? gone.first : nil
    return try zip(self, sources).map { item, source in
      let index = oldNames.firstIndex(of: item.text("name")) ?? renamed
      return try item.restoring(
        index.map { shown[$0] } ?? [:], index.map { stored[$0] } ?? [:], in: source)
    }
  }
}

extension FieldValues {
  fileprivate func restoring(_ shown: Self, _ stored: Self, in source: FileObject) throws -> Self {
    var result = self
    for (path, value) in sorted(by: { $0.key < $1.key }) {
      func restore(_ edited: String, at key: String = "", _ text: (FieldValue) -> String?) throws
        -> String
      {
        let hidden = HiddenText(
          stored: stored[path].flatMap(text) ?? "", shown: shown[path].flatMap(text) ?? "")
        do { return try hidden.restoringStrictly(edited, field: path) } catch {
          var problem = Problem(error.message, status: .data)
          (problem.field, problem.message) = (path + key, error.violations.first?.description ?? "")
          throw source.locating(problem, under: "")
        }
      }
      switch value {
      case _ where value == shown[path]: result[path] = stored[path]
      case .text(let text): result[path] = .text(try restore(text) { $0.text(as: .text) })
      case .bytes(let bytes):
        guard let text = String(validating: bytes, as: UTF8.self) else { continue }
        let restored = try restore(text) {
          if case .bytes(let old) = $0 { String(decoding: old, as: UTF8.self) } else { nil }
        }
        result[path] = .bytes(Bytes(restored.utf8))
      case .labels(let labels):
        result[path] = .labels(
          try labels.map { label in
            let restored = try restore(label.value, at: ".\(label.key)") {
              if case .labels(let old) = $0 {
                old.first { $0.key == label.key }?.value
              } else {
                nil
              }
            }
            return Label(label.key, restored)
          })
      case .list(let steps) where path == "steps":
        let sources = try source["steps"]?.elements() ?? []
        result[path] = .list(try steps.restoring(shown.steps, stored.steps, in: sources))
      default: break
      }
    }
    return result
  }

  private var steps: [FieldValues] {
    if case .list(let items)? = self["steps"] { items } else { [] }
  }
}
