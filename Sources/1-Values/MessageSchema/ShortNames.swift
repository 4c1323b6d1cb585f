/// Alternative field names from the REST API's original specification. Requests may use either
/// name, and responses contain both.
enum ShortNames {
  /// Maps each message to its short names and the paths of their fields. Under a short name, a
  /// duration is a number of milliseconds. A path through a list refers to the list's only element.
  private static let table: [String: KeyValuePairs<String, String>] = [
    "Job": [
      "moduleId": "module", "timeout": "timeouts.attempt", "retries": "retry.retries",
      "timezone": "zone",
      "createdAt": "create_time", "updatedAt": "update_time", "nextRun": "next_run_time",
      "lastRun": "last_run_time",
    ],
    "Execution": [
      "jobId": "job", "status": "state", "startedAt": "start_time", "completedAt": "end_time",
      "duration": "duration",
    ],
    "Schedule": [
      "jobId": "job", "schedule": "cron", "timezone": "zone", "createdAt": "create_time",
      "updatedAt": "update_time", "nextRun": "next_run_time", "lastRun": "last_run_time",
    ],
    "Event": ["createdAt": "time"],
    "ListJobsRequest": ["moduleId": "module"],
    "EnqueueRequest": ["jobId": "job"],
    "ListExecutionsRequest": ["jobId": "job", "status": "state"],
    "PublishEventsRequest": [
      "name": "events.name", "source": "events.source", "payload": "events.payload",
      "key": "events.key", "notBeforeTime": "events.not_before_time",
    ],
    "PublishEventsResponse": ["id": "items.id", "offset": "items.offset"],
  ]

  /// - Parameter fieldsOf: Returns the fields of the message type at an index.
  static func spellings(
    of message: String, _ fields: [Field], fieldsOf: (Int) -> [Field]
  ) -> [Spelling] {
    guard message.hasPrefix("carillon."), let names = table[Schema.shortName(message)] else {
      return []
    }
    return names.map { name, path in
      var (candidates, found) = (fields, [Field]())
      for step in path.split(separator: ".") {
        guard let field = candidates.first(where: { $0.name == step }) else {
          preconditionFailure("\(message) has no field \(path)")
        }
        found.append(field)
        if case .message(let index) = field.kind { candidates = fieldsOf(index) }
      }
      let field = found.removeLast()
      return Spelling(name, parents: found, field: field, isMilliseconds: field.kind == .duration)
    }
  }
}
