internal import CCurl
internal import Units

/// One blocking transfer by libcurl, on one thread. The pointers that libcurl keeps are to this object
/// and to what it owns, and `run` holds it until libcurl is done.
@safe final class CurlTransfer {
  static let maxAnswerBytes = 64 << 10
  private static let startCode = carillon_curl_start()

  private let easy: UnsafeMutableRawPointer
  private let request: TransferRequest
  private let sockets: TransferSockets
  private var list: UnsafeMutablePointer<curl_slist>?
  private var unsent: ArraySlice<UInt8>
  private var result = TransferResult()

  /// Reports before it closes the connection, since a server may never answer QUIT.
  static func run(
    _ request: TransferRequest, sockets: TransferSockets, report: (SendOutcome) -> Void
  ) {
    guard startCode == CURLE_OK, let easy = unsafe curl_easy_init() else {
      return report(.failed(SendFailure(message: "libcurl could not be started")))
    }
    let transfer = unsafe CurlTransfer(easy, request, sockets)
    report(transfer.perform().outcome(of: request))
    unsafe curl_easy_cleanup(easy)
    unsafe curl_slist_free_all(transfer.list)
    withExtendedLifetime(transfer) {}
  }

  private init(
    _ easy: UnsafeMutableRawPointer, _ request: TransferRequest, _ sockets: TransferSockets
  ) {
    unsafe self.easy = easy
    self.request = request
    self.sockets = sockets
    unsent = request.body[...]
  }

  private func perform() -> TransferResult {
    setConnection()
    setCallbacks()
    switch request.kind {
    case .mail(let relay, let recipients): setMail(relay, to: recipients)
    case .post(let headers): setPost(headers)
    case .get: setWeb()
    }
    // An option that libcurl refused could be one that protects.
    guard result.code == CURLE_OK else { return result }
    check(unsafe curl_easy_perform(easy))
    result.status = unsafe carillon_curl_number(easy, CURLINFO_RESPONSE_CODE)
    result.proxyStatus = unsafe carillon_curl_number(easy, CURLINFO_HTTP_CONNECTCODE)
    result.systemError = unsafe carillon_curl_number(easy, CURLINFO_OS_ERRNO)
    result.retryAfterSeconds = unsafe carillon_curl_retry_after(easy)
    return result
  }

  private func setConnection() {
    let url = unsafe UnsafeRawPointer(request.url.handle)
    check(unsafe carillon_curl_set_pointer(easy, CURLOPT_CURLU, url))
    set(CURLOPT_PROTOCOLS_STR, request.url.scheme)
    set(CURLOPT_FOLLOWLOCATION, 0)
    // Even when empty, these two override the environment.
    set(CURLOPT_PROXY, request.proxy)
    set(CURLOPT_NOPROXY, "")
    set(CURLOPT_NOSIGNAL, 1)
    set(CURLOPT_TIMEOUT_MS, Int(max(1, request.policy.timeout.milliseconds)))
    set(CURLOPT_SSLVERSION, Int(CURL_SSLVERSION_TLSv1_2))
    guard request.url.scheme != "http" else { return }
    let pem = SystemAuthorities.read() + request.policy.trustedCertificates.utf8
    if !pem.isEmpty { check(unsafe carillon_curl_trust(easy, pem, pem.count)) }
  }

  private func setMail(_ relay: MailRelay, to recipients: [String]) {
    set(CURLOPT_UPLOAD, 1)
    set(CURLOPT_MAIL_FROM, "<\(relay.from)>")
    set(CURLOPT_MAIL_RCPT, recipients.map { "<\($0)>" })
    check(unsafe carillon_curl_allow_refused_recipients(easy))
    if request.url.scheme == "smtp", !relay.allowsPlaintext {
      if request.url.isLoopback {
        // A local server may demand STARTTLS, but its certificate is rarely made for `localhost`.
        set(CURLOPT_USE_SSL, Int(CARILLON_CURL_TLS_IF_OFFERED))
        set(CURLOPT_SSL_VERIFYPEER, 0)
        set(CURLOPT_SSL_VERIFYHOST, 0)
      } else {
        set(CURLOPT_USE_SSL, Int(CARILLON_CURL_TLS_REQUIRED))
      }
    }
    if !relay.user.isEmpty {
      set(CURLOPT_USERNAME, relay.user)
      set(CURLOPT_PASSWORD, relay.password)
      // libcurl would prefer Kerberos or NTLM where a server offers them.
      set(CURLOPT_LOGIN_OPTIONS, "AUTH=PLAIN;AUTH=LOGIN;AUTH=CRAM-MD5")
    }
    result.dialogue = MailDialogue(user: relay.user, password: relay.password)
    // Turns on the debug callback, which prints nothing.
    set(CURLOPT_VERBOSE, 1)
  }

  private func setWeb() {
    set(CURLOPT_HTTP_VERSION, Int(CURL_HTTP_VERSION_1_1))
    set(CURLOPT_USERAGENT, "Carillon")
  }

  private func setPost(_ headers: [String]) {
    setWeb()
    set(CURLOPT_POST, 1)
    set(CURLOPT_POSTFIELDSIZE, request.body.count)
    set(CURLOPT_HTTPHEADER, ["Expect:"] + headers)
  }

  private static func from(_ context: UnsafeMutableRawPointer?) -> CurlTransfer? {
    unsafe context.map { unsafe Unmanaged<CurlTransfer>.fromOpaque($0).takeUnretainedValue() }
  }

  private static func text(_ start: UnsafeMutablePointer<CChar>?, _ count: Int) -> String {
    unsafe String(decoding: UnsafeRawBufferPointer(start: start, count: count), as: UTF8.self)
  }

  private func setCallbacks() {
    let context = unsafe Unmanaged.passUnretained(self).toOpaque()
    for option in [
      CURLOPT_READDATA, CURLOPT_WRITEDATA, CURLOPT_HEADERDATA, CURLOPT_DEBUGDATA,
      CURLOPT_OPENSOCKETDATA, CURLOPT_CLOSESOCKETDATA,
    ] { check(unsafe carillon_curl_set_pointer(easy, option, context)) }

    unsafe set(CURLOPT_READFUNCTION) { buffer, _, count, context in
      guard let transfer = unsafe CurlTransfer.from(context), !transfer.sockets.isInterrupted
      else { return Int(CURL_READFUNC_ABORT) }
      let piece = transfer.unsent.prefix(count)
      unsafe UnsafeMutableRawBufferPointer(start: buffer, count: count).copyBytes(from: piece)
      transfer.unsent = transfer.unsent.dropFirst(piece.count)
      return piece.count
    }
    // The status decides, so the first piece of a body ends the transfer.
    unsafe set(CURLOPT_WRITEFUNCTION) { buffer, _, count, context in
      unsafe CurlTransfer.from(context)?.result.bodyStart = CurlTransfer.text(buffer, count)
      return 0
    }
    unsafe set(CURLOPT_HEADERFUNCTION) { _, _, count, context in
      guard let transfer = unsafe CurlTransfer.from(context) else { return 0 }
      transfer.result.answerBytes += count
      return transfer.result.answerBytes <= CurlTransfer.maxAnswerBytes ? count : 0
    }
    check(
      unsafe carillon_curl_set_debug_callback(easy, CURLOPT_DEBUGFUNCTION) {
        _, kind, buffer, count, context in
        let transfer = unsafe CurlTransfer.from(context)
        if kind == CURLINFO_HEADER_OUT {
          transfer?.result.dialogue?.sent(unsafe CurlTransfer.text(buffer, count))
        } else if kind == CURLINFO_HEADER_IN {
          transfer?.result.dialogue?.received(unsafe CurlTransfer.text(buffer, count))
        }
        return 0
      })
    check(
      unsafe carillon_curl_set_open_callback(easy, CURLOPT_OPENSOCKETFUNCTION) {
        context, _, address in
        guard let family = unsafe address?.pointee.family else { return -1 }
        return unsafe CurlTransfer.from(context)?.sockets.open(family: family) ?? -1
      })
    check(
      unsafe carillon_curl_set_close_callback(easy, CURLOPT_CLOSESOCKETFUNCTION) {
        context, descriptor in
        unsafe CurlTransfer.from(context)?.sockets.close(descriptor) ?? 1
      })
  }

  private func check(_ code: CURLcode) {
    if result.code == CURLE_OK { result.code = code }
  }

  private func set(_ option: CURLoption, _ value: Int) {
    check(unsafe carillon_curl_set_number(easy, option, value))
  }

  private func set(_ option: CURLoption, _ value: String) {
    check(unsafe carillon_curl_set_text(easy, option, value))
  }

  private func set(_ option: CURLoption, _ callback: curl_write_callback) {
    check(unsafe carillon_curl_set_data_callback(easy, option, callback))
  }

  /// A transfer has one list: its recipients or its headers.
  private func set(_ option: CURLoption, _ values: [String]) {
    for value in values {
      guard let longer = unsafe curl_slist_append(list, value) else {
        return check(CURLE_OUT_OF_MEMORY)
      }
      unsafe list = longer
    }
    check(unsafe carillon_curl_set_pointer(easy, option, list))
  }
}
