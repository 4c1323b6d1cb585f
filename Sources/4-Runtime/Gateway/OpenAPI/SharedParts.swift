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
      "Carillon-Read",
      """
      The consistency of the read: `linearizable` (the default), `stale`, or `at-least`, \
      which requires `Carillon-Min-Index`.
      """,
      string.adding(["examples": .strings(["linearizable", "stale", "at-least"])])),
    parameter(
      "Carillon-Min-Index",
      """
      The log index that an `at-least` read waits for, taken from the `Carillon-Index` header \
      of an earlier response.
      """),
    parameter(
      "Carillon-Timeout",
      "The timeout of the call, such as `90s`. The default is 30s, and the maximum is 1h."),
    parameter(
      "Idempotency-Key",
      """
      A key of 1 to 128 printable characters. Repeating a request with the same key returns the \
      first response and changes nothing.
      """),
    parameter(
      "Idempotency-TTL",
      "How long the idempotency key must be kept, such as `5m`. The default is one day."),
    parameter(
      "If-Match",
      """
      The `ETag` of an earlier response. The request fails with 412 if the resource's version \
      has changed.
      """),
    parameter(
      "If-None-Match",
      "The `ETag` of an earlier response. The status is 304 if the response has not changed."),
    parameter(
      "Last-Event-ID", "The same as the parameter `position`, over which it takes precedence."),
    parameter(
      "position",
      """
      The position of the last item that the client received. The stream resumes after that \
      item.
      """, in: "query"),
  ]

  static let errorResponse = JSON.of([
    "description": .string("The request was rejected or failed."),
    "headers": .of(["Retry-After": header("The number of seconds to wait before retrying.")]),
    "content": content("application/json", .reference("schemas", "Error")),
  ])

  static let error = object([
    "error": object([
      "code": .of(["type": .string("integer"), "description": .string("The HTTP status code.")]),
      "status": string.adding([
        "description": .string("The name of the gRPC status code, such as NOT_FOUND.")
      ]),
      "message": string,
      "details": .of([
        "type": .string("array"), "items": object(["@type": string]),
        "description": .string("Error details, as defined in google/rpc/error_details.proto."),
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
