/// The dialect that a schema declares in `$schema`.
enum Dialect {
  /// Draft 2019-09 and later, or no particular draft.
  case current
  /// Draft 7 and earlier, which ignore all keywords next to `$ref`.
  case draft7
  /// A third-party metaschema, which may disable keywords.
  case unknown

  init(_ uri: String) {
    let address = uri.split(separator: "/").drop { $0 == "http:" || $0 == "https:" }
    let isOpenAPI = address.starts(with: ["spec.openapis.org", "oas"])
    guard isOpenAPI || address.first == "json-schema.org" && !address.contains("meta") else {
      self = .unknown
      return
    }
    self = address.contains { $0.hasPrefix("draft-0") } ? .draft7 : .current
  }
}
