package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.services.s3.model.GetObjectRequest;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/// A bucket of users' objects on Amazon S3 or an S3-compatible server.
public final class RemoteBucket implements Bucket, AutoCloseable {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;
  private static final int PRECONDITION_FAILED = 412;
  private static final int ATTEMPTS_MAX = 3;

  private final String name;
  private final S3ObjectStore store;

  private interface Call<T> {
    T run() throws IOException;
  }

  /// @param endpoint null for AWS S3
  public RemoteBucket(String name, @Nullable URI endpoint) {
    this.name = name;
    this.store = new S3ObjectStore(new S3Bucket(name, "", endpoint));
  }

  @Override
  public List<Entry> list(String prefix, int max) throws IOException {
    ListObjectsV2Request request =
        ListObjectsV2Request.builder().bucket(name).prefix(prefix).build();
    return translate(() ->
        store.call(s3 -> {
          List<Entry> found = new ArrayList<>();
          for (var object : s3.listObjectsV2Paginator(request).contents()) {
            if (found.size() == max) {
              break;
            }
            // Some tools create empty objects as markers for directories.
            if (!object.key().endsWith("/")) {
              found.add(new Entry(object.key(), object.size(), unquoted(object.eTag())));
            }
          }
          return found;
        }));
  }

  @Override
  public InputStream open(Entry object) throws IOException {
    return new Download(object);
  }

  @Override
  public String put(String key, byte[] content) throws IOException {
    return translate(() -> unquoted(store.store(key, content).eTag()));
  }

  private static String unquoted(@Nullable String tag) {
    return tag == null ? "" : tag.replace("\"", "");
  }

  /// Reads one version of an object, and continues at its position after a broken connection.
  private final class Download extends InputStream {
    private final Entry object;
    private String version;
    private ResponseInputStream<GetObjectResponse> body;
    private long position;

    Download(Entry object) throws IOException {
      this.object = object;
      this.version = object.version();
      this.body = request();
    }

    private ResponseInputStream<GetObjectResponse> request() throws IOException {
      GetObjectRequest request =
          GetObjectRequest.builder()
              .bucket(name)
              .key(object.key())
              .ifMatch(version.isEmpty() ? null : '"' + version + '"')
              .range(position == 0 ? null : "bytes=" + position + "-")
              .build();
      ResponseInputStream<GetObjectResponse> opened;
      try {
        opened = translate(() -> store.call(object.key(), s3 -> s3.getObject(request)));
      } catch (IOException e) {
        throw e.getCause() != null
                && e.getCause().getCause() instanceof AwsServiceException response
                && response.statusCode() == PRECONDITION_FAILED
            ? object.changed()
            : e;
      }
      // Some compatible servers ignore If-Match or Range.
      String found = unquoted(opened.response().eTag());
      if (!version.isEmpty() && !found.isEmpty() && !version.equals(found)) {
        opened.abort();
        throw object.changed();
      }
      if (position > 0 && opened.response().contentRange() == null) {
        opened.abort();
        throw new IOException("the download of " + object.key() + " broke off");
      }
      version = found;
      return opened;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return readNBytes(one, 0, 1) == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
      for (int attempt = 1; ; attempt++) {
        try {
          int count = body.read(into, offset, length);
          position += Math.max(0, count);
          return count;
        } catch (IOException e) {
          body.abort();
          if (attempt == ATTEMPTS_MAX || position >= object.bytes() || version.isEmpty()) {
            throw e;
          }
          body = request();
        }
      }
    }

    /// The SDK's `close` would download the rest, in order to reuse the connection.
    @Override
    public void close() throws IOException {
      if (position < object.bytes()) {
        body.abort();
      } else {
        body.close();
      }
    }
  }

  private <T> T translate(Call<T> call) throws IOException {
    try {
      return call.run();
    } catch (IOException e) {
      String message = String.valueOf(e.getMessage()).replace("--archive", "--buckets");
      if (e.getCause() instanceof AwsServiceException response) {
        if (response.statusCode() == FORBIDDEN) {
          throw new RejectedException("S3AccessDenied", message);
        }
        if (response.statusCode() == NOT_FOUND) {
          boolean isKey =
              response.awsErrorDetails() != null
                  && "NoSuchKey".equals(response.awsErrorDetails().errorCode());
          throw new RejectedException(isKey ? "S3NoSuchKey" : "S3NoSuchBucket", message);
        }
      }
      throw new IOException(message, e);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
