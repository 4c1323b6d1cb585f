package import CCurl
package import Units

/// A libcurl easy handle for one URL. Use and release it on a single `TransferThread`, because its
/// methods and its deinitializer block. The connection stays open between transfers.
///
/// The handle uses only the URL's own protocol, follows no redirects, ignores the proxy variables of
/// the environment, and requires TLS 1.2 or newer.
@safe package final class CurlHandle {
  private static let startCode = carillon_curl_start()

  // libcurl keeps pointers to this object, to `url` and to `list` until `deinit` cleans up.
  private let easy: UnsafeMutableRawPointer
  private var url: ParsedURL
  private var list: UnsafeMutablePointer<curl_slist>?
  private let sockets: TransferSockets
  /// The first error in setting an option.
  private var setupCode = CURLE_OK
  private var unsent: ArraySlice<UInt8> = []
  private var response = CurlResponse()
  private var onLine: ((_ line: String, _ isSent: Bool) -> Void)?

  /// Whether to end a transfer at the first piece of the response body, and keep only that piece.
  package var stopsAtBody = false
  var maxBodyBytes = CurlResponse.maxBytes

  /// Returns nil if libcurl cannot be initialized.
  /// - Parameters:
  ///   - proxy: the URL of the proxy, or an empty string for a direct connection.
  ///   - timeout: the time limit of each transfer.
  package init?(_ url: ParsedURL, proxy: String, timeout: TimeSpan, sockets: TransferSockets) {
    guard Self.startCode == CURLE_OK, let easy = unsafe curl_easy_init() else { return nil }
    unsafe self.easy = easy
    self.url = url
    self.sockets = sockets
    check(unsafe carillon_curl_set_pointer(easy, CURLOPT_CURLU, UnsafeRawPointer(url.handle)))
    set(CURLOPT_PROTOCOLS_STR, url.scheme)
    set(CURLOPT_FOLLOWLOCATION, 0)
    // Even when empty, these two override the environment.
    set(CURLOPT_PROXY, proxy)
    set(CURLOPT_NOPROXY, "")
    set(CURLOPT_NOSIGNAL, 1)
    set(CURLOPT_TIMEOUT_MS, Int(max(1, timeout.milliseconds)))
    set(CURLOPT_SSLVERSION, Int(CURL_SSLVERSION_TLSv1_2))
    setCallbacks()
  }

  deinit {
    // Closing a connection may call back, for example for the reply to SMTP's QUIT. No callback may
    // retain this object any more; the socket callbacks have their own context.
    unsafe setContext(nil)
    unsafe curl_easy_cleanup(easy)
    unsafe curl_slist_free_all(list)
  }

  /// Runs one transfer and waits for its end.
  package func perform() -> CurlResponse {
    // An option that libcurl rejected may be needed for security, so nothing is sent without it.
    response = CurlResponse(code: setupCode)
    guard setupCode == CURLE_OK else { return response }
    let code = unsafe curl_easy_perform(easy)
    response.code = code
    response.status = unsafe carillon_curl_number(easy, CURLINFO_RESPONSE_CODE)
    response.proxyStatus = unsafe carillon_curl_number(easy, CURLINFO_HTTP_CONNECTCODE)
    response.systemError = unsafe carillon_curl_number(easy, CURLINFO_OS_ERRNO)
    response.retryAfterSeconds = unsafe carillon_curl_retry_after(easy)
    return response
  }

  // MARK: Options

  /// Trusts these certificate authorities, in addition to libcurl's built-in directory. Does nothing
  /// if `pem` is empty.
  package func trust(_ pem: Bytes) {
    if !pem.isEmpty { check(unsafe carillon_curl_trust(easy, pem, pem.count)) }
  }

  /// Trusts these certificate authorities and no others.
  package func trust(only pem: Bytes) {
    trust(pem)
    for option in [CURLOPT_CAINFO, CURLOPT_CAPATH] {
      check(unsafe carillon_curl_set_pointer(easy, option, nil))
    }
  }

  /// Selects HTTP/1.1. Each of `headers` has the form `Name: value`, and overrides libcurl's default.
  package func useHTTP(userAgent: String, headers: [String] = []) {
    set(CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
    set(CURLOPT_USERAGENT, userAgent)
    set(CURLOPT_HTTPHEADER, ["Expect:"] + headers)
  }

  /// Replaces the request, and keeps the connection.
  func prepare(_ method: String, _ url: ParsedURL, headers: [String]) {
    check(unsafe carillon_curl_set_pointer(easy, CURLOPT_CURLU, UnsafeRawPointer(url.handle)))
    self.url = url
    unsafe curl_slist_free_all(list.take())
    set(CURLOPT_HTTPHEADER, headers)
    set(CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
    set(CURLOPT_HTTPGET, 1)
    set(CURLOPT_CUSTOMREQUEST, method)
  }

  /// Makes the next transfer a POST request. libcurl copies the body, so that it can send it again if
  /// the server has closed a reused connection.
  package func post(_ body: Bytes) {
    set(CURLOPT_POSTFIELDSIZE, body.count)
    check(unsafe carillon_curl_set_pointer(easy, CURLOPT_COPYPOSTFIELDS, body))
  }

  /// Makes the next transfer send an email, even if the server rejects some of the recipients.
  /// `onLine` receives each command and each reply.
  package func mail(
    _ body: Bytes, from sender: String, to recipients: [String],
    onLine: @escaping (_ line: String, _ isSent: Bool) -> Void
  ) {
    unsent = body[...]
    self.onLine = onLine
    set(CURLOPT_UPLOAD, 1)
    set(CURLOPT_MAIL_FROM, "<\(sender)>")
    set(CURLOPT_MAIL_RCPT, recipients.map { "<\($0)>" })
    check(unsafe carillon_curl_allow_refused_recipients(easy))
    // Enables the debug callback, which prints nothing.
    set(CURLOPT_VERBOSE, 1)
  }

  package func set(_ option: CURLoption, _ value: Int) {
    check(unsafe carillon_curl_set_number(easy, option, value))
  }

  package func set(_ option: CURLoption, _ value: String) {
    check(unsafe carillon_curl_set_text(easy, option, value))
  }

  /// A handle has only one list, which holds either its recipients or its headers.
  private func set(_ option: CURLoption, _ values: [String]) {
    for value in values {
      guard let longer = unsafe curl_slist_append(list, value) else {
        return check(CURLE_OUT_OF_MEMORY)
      }
      unsafe list = longer
    }
    check(unsafe carillon_curl_set_pointer(easy, option, list))
  }

  private func set(_ option: CURLoption, _ callback: curl_write_callback) {
    check(unsafe carillon_curl_set_data_callback(easy, option, callback))
  }

  private func check(_ code: CURLcode) {
    if setupCode == CURLE_OK { setupCode = code }
  }

  // MARK: Callbacks

  private static func from(_ context: UnsafeMutableRawPointer?) -> CurlHandle? {
    unsafe context.map { unsafe Unmanaged<CurlHandle>.fromOpaque($0).takeUnretainedValue() }
  }

  private static func sockets(_ context: UnsafeMutableRawPointer?) -> TransferSockets? {
    unsafe context.map { unsafe Unmanaged<TransferSockets>.fromOpaque($0).takeUnretainedValue() }
  }

  private func setContext(_ context: UnsafeMutableRawPointer?) {
    for option in [CURLOPT_READDATA, CURLOPT_WRITEDATA, CURLOPT_HEADERDATA, CURLOPT_DEBUGDATA] {
      check(unsafe carillon_curl_set_pointer(easy, option, context))
    }
  }

  private func setCallbacks() {
    unsafe setContext(Unmanaged.passUnretained(self).toOpaque())
    unsafe set(CURLOPT_READFUNCTION) { buffer, _, count, context in
      guard let handle = unsafe CurlHandle.from(context), !handle.sockets.isInterrupted
      else { return Int(CURL_READFUNC_ABORT) }
      let piece = handle.unsent.prefix(count)
      unsafe UnsafeMutableRawBufferPointer(start: buffer, count: count).copyBytes(from: piece)
      handle.unsent = handle.unsent.dropFirst(piece.count)
      return piece.count
    }
    unsafe set(CURLOPT_WRITEFUNCTION) { buffer, _, count, context in
      guard let handle = unsafe CurlHandle.from(context) else { return 0 }
      unsafe handle.response.body += UnsafeRawBufferPointer(start: buffer, count: count)
      handle.response.isTooLarge = handle.response.body.count > handle.maxBodyBytes
      return handle.stopsAtBody || handle.response.isTooLarge ? 0 : count
    }
    unsafe set(CURLOPT_HEADERFUNCTION) { buffer, _, count, context in
      guard let handle = unsafe CurlHandle.from(context) else { return 0 }
      let line = unsafe String(
        decoding: UnsafeRawBufferPointer(start: buffer, count: count), as: UTF8.self)
      if line.prefix(5).lowercased() == "etag:" {
        handle.response.entityTag = line.dropFirst(5).filter { !$0.isWhitespace }
      }
      handle.response.headerBytes += count
      handle.response.isTooLarge = handle.response.headerBytes > CurlResponse.maxBytes
      return handle.response.isTooLarge ? 0 : count
    }
    check(
      unsafe carillon_curl_set_debug_callback(easy, CURLOPT_DEBUGFUNCTION) {
        _, kind, buffer, count, context in
        guard kind == CURLINFO_HEADER_OUT || kind == CURLINFO_HEADER_IN else { return 0 }
        let line = unsafe String(
          decoding: UnsafeRawBufferPointer(start: buffer, count: count), as: UTF8.self)
        unsafe CurlHandle.from(context)?.onLine?(line, kind == CURLINFO_HEADER_OUT)
        return 0
      })
    setSocketCallbacks()
  }

  private func setSocketCallbacks() {
    let context = unsafe Unmanaged.passUnretained(sockets).toOpaque()
    for option in [CURLOPT_OPENSOCKETDATA, CURLOPT_CLOSESOCKETDATA] {
      check(unsafe carillon_curl_set_pointer(easy, option, context))
    }
    check(
      unsafe carillon_curl_set_open_callback(easy, CURLOPT_OPENSOCKETFUNCTION) {
        context, _, address in
        guard let family = unsafe address?.pointee.family else { return -1 }
        return unsafe CurlHandle.sockets(context)?.open(family: family) ?? -1
      })
    check(
      unsafe carillon_curl_set_close_callback(easy, CURLOPT_CLOSESOCKETFUNCTION) {
        context, descriptor in
        unsafe CurlHandle.sockets(context)?.close(descriptor) ?? 1
      })
  }
}
