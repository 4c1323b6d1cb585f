internal import Control
internal import JSONSchema
internal import Messages
internal import Worker

/// Validates the events of a local attempt against the schemas in its manifest, as a cluster would.
struct EmitterSchemas {
  private var schemas: [String: Schema] = [:]

  /// The budget that a node has for validating one request.
  private static let budget = WorkBudget(units: 100_000_000)

  init(of manifest: ModuleManifest) throws(Problem) {
    let tree = try JSONFile.tree(manifest.text, of: manifest.fileName)
    let emitters = tree["capabilities"]?["events"]?["emitters"]?.elements ?? []
    for (index, emitter) in emitters.enumerated() {
      guard let event = emitter["event"]?.text, schemas[event] == nil,
        let schema = emitter["schema"], schema != .null
      else { continue }
      do throws(SchemaError) {
        schemas[event] = try Schema(schema)
      } catch {
        let field = "manifest/capabilities/events/emitters/\(index)/schema\(error.pointer)"
        throw Problem(
          manifest.prefix(forField: field)
            + "the schema of event '\(event)' is invalid: schema\(error.pointer): \(error.message)",
          hint: "correct the emitter in \(manifest.fileName)", status: .data)
      }
    }
  }

  /// Returns a failure instead of a completion that has an invalid event.
  func checked(_ end: LocalAttempt.End) -> LocalAttempt.End {
    guard case .completed(let complete) = end else { return end }
    var budget = EmitterSchemas.budget
    for event in complete.events {
      guard let problem = problem(with: event, &budget) else { continue }
      let error = "event '\(event.name)' does not satisfy its schema: \(problem)"
      return .failed(Fail(error: error, outcome: .failed, report: complete.report))
    }
    return end
  }

  private func problem(with event: EventDraft, _ budget: inout WorkBudget) -> String? {
    guard let schema = schemas[event.name] else { return nil }
    do {
      let payload = event.payload.isEmpty ? JSON.object([]) : try JSON(parsing: event.payload)
      let found = try schema.mismatches(of: payload, budget: &budget)
      return found.isEmpty
        ? nil : found.map { "payload\($0.pointer): \($0.message)" }.joined(separator: "; ")
    } catch is WorkBudget.Exceeded {
      return "the payload is too large or too deeply nested to validate"
    } catch {
      return "\(error)"
    }
  }
}
