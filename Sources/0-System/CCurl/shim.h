#include <curl/curl.h>

#if !CURL_AT_LEAST_VERSION(7, 85, 0)
#error "libcurl 7.85 or newer is needed, for CURLOPT_PROTOCOLS_STR"
#endif

// Swift cannot call variadic functions, so each type of option has a wrapper.
#define CARILLON_CURL_SETTER(name, type)                                                       \
  static inline CURLcode carillon_curl_set_##name(CURL *easy, CURLoption option, type value) { \
    return curl_easy_setopt(easy, option, value);                                              \
  }

CARILLON_CURL_SETTER(number, long)
CARILLON_CURL_SETTER(text, const char *)
CARILLON_CURL_SETTER(pointer, const void *)
CARILLON_CURL_SETTER(data_callback, curl_write_callback)
CARILLON_CURL_SETTER(debug_callback, curl_debug_callback)
CARILLON_CURL_SETTER(open_callback, curl_opensocket_callback)
CARILLON_CURL_SETTER(close_callback, curl_closesocket_callback)

static inline CURLcode carillon_curl_trust(CURL *easy, const void *pem, size_t count) {
  struct curl_blob blob = {(void *)pem, count, CURL_BLOB_COPY};
  return curl_easy_setopt(easy, CURLOPT_CAINFO_BLOB, &blob);
}

// The option's name was corrected in 8.2, and the old one stays as a macro.
static inline CURLcode carillon_curl_allow_refused_recipients(CURL *easy) {
  return curl_easy_setopt(easy, CURLOPT_MAIL_RCPT_ALLLOWFAILS, 1L);
}

static inline CURLcode carillon_curl_start(void) { return curl_global_init(CURL_GLOBAL_DEFAULT); }

static inline long carillon_curl_number(CURL *easy, CURLINFO info) {
  long value = 0;
  return curl_easy_getinfo(easy, info, &value) == CURLE_OK ? value : 0;
}

static inline long carillon_curl_retry_after(CURL *easy) {
  curl_off_t seconds = 0;
  return curl_easy_getinfo(easy, CURLINFO_RETRY_AFTER, &seconds) == CURLE_OK ? seconds : 0;
}

// These are members of an enum or macros, depending on the release.
enum { CARILLON_CURL_TLS_IF_OFFERED = CURLUSESSL_TRY, CARILLON_CURL_TLS_REQUIRED = CURLUSESSL_ALL };
