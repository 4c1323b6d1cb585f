package import Definitions
package import Messages
package import Units

/// A stored OpenID Connect provider.
package struct IssuerRecord: StoredResource {
  package static let keyKind = Keys.Kind.issuer
  package static let kind = Refusal.ResourceKind.issuer
  static let maxCount = 64
  static let maxNameBytes = 32
  /// The maximum number of bound claims, and of scopes.
  private static let maxItems = 16

  package var id: RecordID
  package var definition: Issuer

  package var name: String { definition.name }
  package var version: UInt64 { definition.version }

  var signInLifetime: TimeSpan {
    if let lifetime = definition.signInLifetime, lifetime > .zero { return lifetime }
    return definition.clientId.isEmpty ? .hours(1) : StateMachine.signInLifetime
  }

  /// The parallel jobs of a CI pipeline usually have the same subject.
  var maxSignInsOfOne: Int { definition.clientId.isEmpty ? 1_000 : StateMachine.maxSignInsOfOne }

  /// Encodes the settings that decide who is let in, and with which groups.
  var trust: Bytes {
    var record = RecordWriter()
    for text in [definition.url, definition.clientId, definition.audience, definition.groupsClaim] {
      record.text(text)
    }
    record.labels(definition.boundClaims)
    return record.bytes
  }

  func check() throws(Refusal) {
    let issuer = definition
    guard !issuer.url.isEmpty else { throw .required("issuer.url") }
    for (field, count) in [
      ("bound_claims", issuer.boundClaims.count), ("scopes", issuer.scopes.count),
    ]
    where count > Self.maxItems {
      throw .tooMany("issuer.\(field)", count: count, maximum: Self.maxItems)
    }
    let texts: KeyValuePairs<String, [String]> = [
      "url": [issuer.url], "client_id": [issuer.clientId], "audience": [issuer.audience],
      "client_secret_name": [issuer.clientSecretName], "groups_claim": [issuer.groupsClaim],
      "proxy": [issuer.proxy], "description": [issuer.description], "scopes": issuer.scopes,
      "bound_claims": issuer.boundClaims.flatMap { [$0.key, $0.value] },
    ]
    for (field, values) in texts {
      for value in values { try Bounds.check(text: value, "issuer.\(field)") }
    }
    try Bounds.check(text: issuer.trustedCertificates, "issuer.trusted_certificates", 64 << 10)
    try Bounds.check(labels: issuer.labels, "issuer.labels")
    _ = try Bounds.check(
      span: issuer.signInLifetime, "issuer.sign_in_lifetime", StateMachine.signInLifetime)
    guard issuer.clientId.isEmpty else { return }
    // A CI service signs tokens for all of its customers, with any audience that they ask for.
    let isBound = issuer.boundClaims.contains { $0.value.utf8.contains { $0 != UInt8(ascii: "*") } }
    guard !issuer.audience.isEmpty, isBound else { throw .signIn(.unboundIssuer) }
    guard issuer.clientSecretName.isEmpty, issuer.scopes.isEmpty else {
      throw .required("issuer.client_id")
    }
  }
}

extension IssuerRecord {
  package func encoded() -> Bytes {
    let issuer = definition
    var record = RecordWriter()
    record.byte(1)
    record.append(trust)
    for text in [
      issuer.name, issuer.clientSecretName, issuer.trustedCertificates, issuer.proxy,
      issuer.description, issuer.creator,
    ] {
      record.text(text)
    }
    record.texts(issuer.scopes)
    record.labels(issuer.labels)
    record.flag(issuer.signInLifetime != nil)
    if let lifetime = issuer.signInLifetime { record.duration(lifetime) }
    record.number(issuer.version)
    record.time(issuer.createTime ?? .epoch)
    record.time(issuer.updateTime ?? .epoch)
    return record.bytes
  }

  package init?(_ id: RecordID, _ bytes: Bytes) {
    var record = RecordReader(bytes)
    guard record.byte() == 1 else { return nil }
    var issuer = Issuer(id: id.text)
    (issuer.url, issuer.clientId) = (record.text(), record.text())
    (issuer.audience, issuer.groupsClaim) = (record.text(), record.text())
    issuer.boundClaims = record.labels()
    (issuer.name, issuer.clientSecretName) = (record.text(), record.text())
    (issuer.trustedCertificates, issuer.proxy) = (record.text(), record.text())
    (issuer.description, issuer.creator) = (record.text(), record.text())
    (issuer.scopes, issuer.labels) = (record.texts(), record.labels())
    issuer.signInLifetime = record.flag() ? record.duration() : nil
    issuer.version = record.number()
    (issuer.createTime, issuer.updateTime) = (record.time(), record.time())
    if record.isDamaged { return nil }
    self.init(id: id, definition: issuer)
  }
}

extension FieldTable where Message == Issuer {
  static let issuer = FieldTable([
    DefinitionField("url", \.url), DefinitionField("client_id", \.clientId),
    DefinitionField("client_secret_name", \.clientSecretName),
    DefinitionField("audience", \.audience), DefinitionField("bound_claims", \.boundClaims),
    DefinitionField("groups_claim", \.groupsClaim), DefinitionField("scopes", \.scopes),
    DefinitionField("sign_in_lifetime", \.signInLifetime),
    DefinitionField("trusted_certificates", \.trustedCertificates),
    DefinitionField("proxy", \.proxy), DefinitionField("description", \.description),
    DefinitionField("labels", \.labels),
  ])
}
