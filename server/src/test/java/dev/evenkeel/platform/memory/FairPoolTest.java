package dev.evenkeel.platform.memory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairPoolTest {
  private final FairPool pool = new FairPool(1_200);
  private final FairPool.Account first = pool.open();
  private final FairPool.Account second = pool.open();
  private final FairPool.Account third = pool.open();
  private final List<String> granted = new ArrayList<>();

  private FairPool.Request request(FairPool.Account account, long bytes, String name) {
    return account.request(bytes, () -> granted.add(name));
  }

  @Test
  void anAccountTakesItsPartAndTheCommonHalfButNoOtherPart() {
    assertThat(first.tryTake(800)).isTrue();
    assertThat(first.tryTake(1)).isFalse();

    assertThat(second.tryTake(201)).isFalse();
    assertThat(second.tryTake(200)).isTrue();
    assertThat(third.tryTake(200)).isTrue();
    assertThat(pool.reservedBytes()).isEqualTo(1_200);
  }

  @Test
  void largeWorkOfAHealthyAccountDoesNotWaitForFailingOnes() {
    first.setFailing(true);
    second.setFailing(true);
    FairPool.Request held = request(first, 5_000, "first");
    request(second, 5_000, "second");

    request(third, 5_000, "third");
    assertThat(granted).containsExactly("first", "third");

    held.close();
    assertThat(granted).containsExactly("first", "third", "second");
  }

  @Test
  void theRequestsOfOneAccountAreGrantedInOrder() {
    FairPool.Request excess = request(second, 5_000, "excess");
    request(first, 5_000, "large");
    request(first, 1, "small");
    assertThat(first.tryTake(1)).isFalse();

    excess.close();

    assertThat(granted).containsExactly("excess", "large", "small");
  }

  @Test
  void aClosedRequestLeavesNothingWhetherItWasGrantedOrNot() {
    List<FairPool.Request> all =
        List.of(request(first, 100, "a"), request(first, 5_000, "b"), request(first, 5_000, "c"));

    all.reversed().forEach(FairPool.Request::close);

    assertThat(granted).containsExactly("a", "b");
    assertThat(pool.reservedBytes()).isZero();
    assertThat(first.tryTake(800)).isTrue();
  }
}
