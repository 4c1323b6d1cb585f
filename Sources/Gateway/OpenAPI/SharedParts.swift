import Messages

/// The parts of the OpenAPI document that do not come from `proto/`.
enum SharedParts {
  private static let string = JSON.of(["type": .string("string")])

  static func content(_ type: String, _ schema: JSON) -> JSON {
    .of([type: .of(["schema": schema])])
  }

  static func header(_ description: String) -> JSON {
    .of(["description": .string(description), "schema": string])
  }

  static let bytes = content(
    "application/octet-stream", string.adding(["format": .string("binary")]))

  static let headers: [JSON.Member] = [
    parameter(
      "Carillon-Read", "How fresh a read has to be; `at-least` needs `Carillon-Min-Index`.",
      string.adding(["examples": .strings(["linearizable", "stale", "at-least"])])),
    parameter("Carillon-Min-Index", "The `Carillon-Index` of an earlier answer."),
    parameter("Carillon-Timeout", "How long the call may take, such as `90s`: 30s, at most 1h."),
    parameter("Idempotency-Key", "1 to 128 printable characters. A repeat gets the first answer."),
    parameter("Idempotency-TTL", "For how long the key is needed, such as `5m`; else a day."),
    parameter("If-Match", "The `ETag` that was read. Another version is refused with 412."),
    parameter("If-None-Match", "The `ETag` that was read. The same answer is a 304."),
    parameter("Last-Event-ID", "As `position`, and counts before it."),
    parameter(
      "position", "The position of the last item seen. The stream goes on after it.", in: "query"),
  ]

  static let errorResponse = JSON.of([
    "description": .string("The call was refused, or has failed."),
    "headers": .of(["Retry-After": header("Seconds until another try may succeed.")]),
    "content": content("application/json", .reference("schemas", "Error")),
  ])

  static let error = object([
    "error": object([
      "code": .of(["type": .string("integer"), "description": .string("The HTTP status.")]),
      "status": string.adding(["description": .string("The gRPC code, such as NOT_FOUND.")]),
      "message": string,
      "details": .of([
        "type": .string("array"), "items": object(["@type": string]),
        "description": .string("Messages of google/rpc/error_details.proto."),
      ]),
    ])
  ])

  private static func object(_ properties: KeyValuePairs<String, JSON?>) -> JSON {
    .of([
      "type": .string("object"), "required": .strings(properties.map(\.key)),
      "properties": .of(properties),
    ])
  }

  private static func parameter(
    _ name: String, _ description: String, _ schema: JSON = string, in place: String = "header"
  ) -> JSON.Member {
    JSON.Member(
      name,
      .of([
        "name": .string(name), "in": .string(place), "description": .string(description),
        "schema": schema,
      ]))
  }
}
