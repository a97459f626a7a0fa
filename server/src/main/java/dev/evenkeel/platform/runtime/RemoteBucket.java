package dev.evenkeel.platform.runtime;

import dev.evenkeel.platform.environment.Bucket;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Request;

/// A bucket of users' objects on Amazon S3 or an S3-compatible server.
public final class RemoteBucket implements Bucket, AutoCloseable {
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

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
              found.add(new Entry(object.key(), object.size()));
            }
          }
          return found;
        }));
  }

  @Override
  public InputStream open(String key) throws IOException {
    return translate(() -> store.call(key, s3 -> s3.getObject(get -> get.bucket(name).key(key))));
  }

  @Override
  public String put(String key, byte[] content) throws IOException {
    return translate(() -> String.valueOf(store.store(key, content).eTag()).replace("\"", ""));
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
