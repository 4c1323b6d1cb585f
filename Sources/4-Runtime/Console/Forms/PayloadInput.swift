import Masking
import Messages
import Units

/// The part of a form that asks for a job's payload: a field for each parameter if that is possible,
/// and otherwise one field for JSON.
struct PayloadInput: Sendable {
  private var bySchema: PayloadFields?
  private var passwords = Passwords()
  /// The fields. There are none if the stored payload is too large or binary.
  private(set) var fields = [Field("payload", "Payload")]
  /// The link to the other way of entering the payload.
  private(set) var link: HTML?

  init() {}

  /// - Parameter stored: the payload to edit, or nil for a new run.
  init(schema: Bytes, stored: Bytes? = nil, passwords: Passwords? = nil, _ context: RequestContext)
  {
    let text = (stored ?? []).count <= 256 << 10 ? Payload(stored ?? []).text : nil
    let members = text == nil ? nil : stored.flatMap(JobParameters.members)
    let made =
      stored == nil || members != nil ? PayloadFields(schema: schema, stored: members) : nil
    bySchema = context.input["as"] == "json" || !context.input["payload"].isEmpty ? nil : made
    self.passwords = passwords ?? Passwords(schemas: [schema])
    let whole = Field("payload", "Payload", .lines(6), text ?? "", hint: "Optional JSON.")
      .hiding(self.passwords.hiding(in:))
    fields = bySchema?.fields ?? (text == nil ? [] : [whole])
    let (label, mode) = bySchema == nil ? ("a form", "") : ("JSON", "json")
    link = made.map { _ in .link("Edit the payload as \(label)", context.here.with("as", mode)) }
  }

  func payload(_ values: FormValues) throws(Failure) -> Bytes {
    try bySchema?.payload(values) ?? values.bytes("payload")
  }

  func isChanged(_ values: FormValues) -> Bool {
    values.changed.contains(where: fields.map(\.name).contains)
  }

  /// Returns the payload for one run, which is empty if the stored payload applies.
  func replacement(_ values: FormValues) throws(Failure) -> Bytes {
    let payload = isChanged(values) ? try payload(values) : nil
    guard payload == [] else { return payload ?? [] }
    throw .field(
      "payload", .fieldInvalid, "the payload cannot be removed: enter {} or null instead")
  }

  /// Returns the changed payload without its passwords, for a preview or a command.
  func shown(_ values: FormValues) -> String {
    String(decoding: passwords.hiding(in: (try? replacement(values)) ?? []), as: UTF8.self)
  }
}

extension RequestContext {
  /// Returns an empty schema if the job does not exist.
  func payloadSchema(ofJob name: String) async throws -> Bytes {
    guard !name.isEmpty else { return [] }
    let job: Job? = try await readIfServed(Methods.JobService.getJob, GetJobRequest(job: name))
    return job?.payloadSchema ?? []
  }
}
