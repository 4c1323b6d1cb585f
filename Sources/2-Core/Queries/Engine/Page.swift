import Definitions
import Messages
import StateMachine
import Units

/// The requested page of a list.
struct Page: Sendable {
  static let defaultSize = 50
  static let maximum = 1_000
  /// The approximate size limit for a page of large records. By default, gRPC clients accept
  /// messages of up to 4 MiB.
  static let maxBytes = 3 << 20

  var size: Int
  var filter: Filter
  /// Whether the newest records come first, which is the default.
  var isDescending: Bool
  /// The key of the last record on the previous page: an id, an offset or a position. It is 0 for
  /// the first page.
  var after: UInt64
  /// A hash of the list's name, filter and order. A page token is only valid for the list that it
  /// was created for.
  private var list: Hash128

  /// - Parameter name: see `StateMachine.listName`.
  init(
    of name: String = "", _ size: UInt32, _ token: String, _ filter: String, _ order: String,
    fields: [Filter.Field],
    path: String = ""
  ) throws(Failure) {
    guard size <= Page.maximum else {
      throw .field(
        "page_size", .fieldInvalid, "page size \(size) is too large: the limit is \(Page.maximum)")
    }
    self.size = size == 0 ? Page.defaultSize : Int(size)
    self.filter = try Filter(parsing: filter, fields: fields, readsShortNames: true)
    // `startedAt` is accepted as another name for the time at which an execution's record is
    // created.
    let alias = ["createdAt", "startedAt"].first { order.hasPrefix($0) }
    switch alias.map({ "create_time" + order.dropFirst($0.count) }) ?? order {
    case "", "create_time desc": isDescending = true
    case "create_time", "create_time asc": isDescending = false
    default:
      throw .field(
        "order_by", .fieldInvalid,
        "invalid order '\(order.prefix(bytes: 64))': use 'create_time' or 'create_time desc'")
    }
    let request = "\(path)\u{0}\(filter)\u{0}\(isDescending)"
    list = Hash128(of: Bytes((name.isEmpty ? request : "\(name)\u{1}\(request)").utf8))
    after = 0
    if !token.isEmpty { after = try Page.key(token, [list, Hash128(of: Bytes(request.utf8))]) }
  }

  private static func key(_ token: String, _ lists: [Hash128]) throws(Failure) -> UInt64 {
    guard token.utf8.count == 26, let key = RecordID(text: String(token.prefix(13))),
      let check = RecordID(text: String(token.suffix(13))),
      lists.contains(where: { $0.low == check.rawValue })
    else {
      throw .field(
        "page_token", .pageTokenInvalid,
        """
        the page token is invalid, or belongs to another list, filter or order: start again \
        from the first page
        """)
    }
    return key.rawValue
  }

  /// Returns the token for the page that follows the record with `key`.
  func token(_ key: UInt64) -> String { RecordID(key).text + RecordID(list.low).text }

  /// Whether a record with this key comes after the previous page.
  func followsPreviousPage(_ key: UInt64) -> Bool {
    after == 0 || (isDescending ? key < after : key > after)
  }

  /// Builds a page from `items`, which must be sorted by ascending key. Starts at the end of the
  /// previous page and examines at most `maxExamined` items, or fewer if the filter is expensive.
  ///
  /// - Parameter storedBytes: returns the size of the encoded message that contains an item's
  ///   labels.
  func select<Items: RandomAccessCollection, Message: WireMessage>(
    _ items: Items, key: (Items.Element) -> UInt64,
    isShown: (Items.Element) -> Bool = { _ in true },
    storedBytes: (Items.Element) -> Int = { _ in 0 },
    _ render: (Items.Element) -> Message, _ value: (Items.Element, String) -> Filter.Value
  ) -> (messages: [Message], token: String, note: ListNote?) where Items.Index == Int {
    var index =
      isDescending
      ? items.lowerBound(where: { followsPreviousPage(key($0)) }) - 1
      : items.lowerBound(where: { !followsPreviousPage(key($0)) })
    var messages: [Message] = []
    var examined: UInt64 = 0
    var work = 0
    var last: UInt64 = 0
    var bytes = 0
    while items.startIndex <= index, index < items.endIndex {
      if messages.count == size { return (messages, token(last), nil) }
      if examined == Page.maxExamined || work >= Filter.maxWork {
        return (messages, token(last), ListNote(stoppedEarly: true, scanned: examined))
      }
      let item = items[index]
      var labelsRead = 0
      let isSelected =
        isShown(item)
        && filter.matches(work: &work) { field in
          if field.hasPrefix("labels.") { labelsRead += 1 }
          return value(item, field)
        }
      if labelsRead > 0 { work += labelsRead * Filter.work(toDecode: storedBytes(item)) }
      if isSelected {
        let message = render(item)
        bytes += message.encoded().count
        if bytes > Page.maxBytes, !messages.isEmpty { return (messages, token(last), nil) }
        messages.append(message)
      }
      examined += 1
      last = key(item)
      index += isDescending ? -1 : 1
    }
    return (messages, "", nil)
  }

  /// The maximum number of records that are examined for one page.
  static let maxExamined: UInt64 = 20_000
}
