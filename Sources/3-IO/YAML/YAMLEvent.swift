internal import CYaml
internal import Units

/// An event of libyaml's parser. This is the only file that calls the library.
struct YAMLEvent {
  enum Kind {
    case scalar(String, isPlain: Bool)
    case alias(String)
    case listStart, mappingStart, collectionEnd, documentEnd
  }

  var kind: Kind
  var position: YAMLPosition
  var anchor: String?
  var hasTag = false
  var surprise: YAMLNode.Surprise?

  /// Calls `body` with each event of a UTF-8 text.
  static func read(_ text: Bytes, _ body: (YAMLEvent) throws(YAMLError) -> Void) throws(YAMLError) {
    let source = SourceText(text)
    try source.check()
    let tightComments = source.tightComments
    // The parser keeps pointers to itself and to its input, so both have fixed addresses until this
    // function returns. Every event is copied before it is freed.
    let parser = UnsafeMutablePointer<yaml_parser_t>.allocate(capacity: 1)
    defer { unsafe parser.deallocate() }
    let input = UnsafeMutablePointer<UInt8>.allocate(capacity: source.bytes.count + 1)
    defer { unsafe input.deallocate() }
    unsafe input.initialize(from: source.bytes, count: source.bytes.count)
    guard unsafe yaml_parser_initialize(parser) == 1 else {
      throw YAMLError("not enough memory", at: source.position(ofOffset: 0))
    }
    defer { unsafe yaml_parser_delete(parser) }
    unsafe yaml_parser_set_encoding(parser, YAML_UTF8_ENCODING)
    unsafe yaml_parser_set_input_string(parser, input, source.bytes.count)
    while true {
      var raw = unsafe yaml_event_t()
      guard unsafe yaml_parser_parse(parser, &raw) == 1 else {
        throw unsafe error(of: parser.pointee, in: source)
      }
      defer { unsafe yaml_event_delete(&raw) }
      if unsafe raw.type == YAML_STREAM_END_EVENT { return }
      guard var event = unsafe YAMLEvent(raw) else { continue }
      let end = unsafe YAMLPosition(raw.end_mark)
      if case .scalar(let value, isPlain: true) = event.kind {
        // A blank line takes two line breaks and leaves one. An anchor may have a line of its own.
        let kept = value.utf8.count { $0 == 10 }
        if event.anchor == nil, end.line - event.position.line > 2 * kept {
          event.surprise = .joinedLines
        } else if tightComments.contains(end) {
          event.surprise = .cutByComment
        }
      }
      try body(event)
    }
  }

  private init?(_ raw: yaml_event_t) {
    position = unsafe YAMLPosition(raw.start_mark)
    switch unsafe raw.type {
    case YAML_SCALAR_EVENT:
      let scalar = unsafe raw.data.scalar
      let bytes = unsafe UnsafeBufferPointer(start: scalar.value, count: scalar.length)
      kind = unsafe .scalar(
        String(decoding: bytes, as: UTF8.self), isPlain: scalar.style == YAML_PLAIN_SCALAR_STYLE)
      (anchor, hasTag) = unsafe (Self.text(scalar.anchor), scalar.tag != nil)
    case YAML_SEQUENCE_START_EVENT:
      let start = unsafe raw.data.sequence_start
      (kind, anchor, hasTag) = unsafe (.listStart, Self.text(start.anchor), start.tag != nil)
    case YAML_MAPPING_START_EVENT:
      let start = unsafe raw.data.mapping_start
      (kind, anchor, hasTag) = unsafe (.mappingStart, Self.text(start.anchor), start.tag != nil)
    case YAML_ALIAS_EVENT: kind = .alias(unsafe Self.text(raw.data.alias.anchor) ?? "")
    case YAML_SEQUENCE_END_EVENT, YAML_MAPPING_END_EVENT: kind = .collectionEnd
    case YAML_DOCUMENT_END_EVENT: kind = .documentEnd
    default: return nil
    }
  }

  private static func text(_ pointer: UnsafeRawPointer?) -> String? {
    unsafe pointer.map { unsafe String(cString: $0.assumingMemoryBound(to: CChar.self)) }
  }

  private static func error(of parser: yaml_parser_t, in source: SourceText) -> YAMLError {
    let problem = unsafe text(parser.problem) ?? "not enough memory"
    if unsafe parser.error == YAML_READER_ERROR {
      return YAMLError(
        problem, at: source.position(ofOffset: unsafe parser.problem_offset),
        hint: #"delete the character, or write it as an escape in double quotes, such as "\e""#)
    }
    let position = unsafe YAMLPosition(parser.problem_mark)
    var (what, start) = ("invalid YAML: \(problem)", position)
    if let context = unsafe text(parser.context) {
      start = unsafe YAMLPosition(parser.context_mark)
      what += " \(context)"
      if start.line != position.line { what += " that begins on line \(start.line)" }
    }
    return YAMLError(what, at: position, hint: source.hint(at: position, inValueAt: start))
  }
}

extension YAMLPosition {
  fileprivate init(_ mark: yaml_mark_t) { self.init(line: mark.line + 1, column: mark.column + 1) }
}
