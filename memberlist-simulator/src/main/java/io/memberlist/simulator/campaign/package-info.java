/**
 * Random campaigns: a cluster of random size suffers random faults, and must converge in time after
 * they end. A seed determines everything, so any failure can be replayed.
 *
 * <p>Start at {@link io.memberlist.simulator.campaign.CampaignRun}.
 */
@NullMarked
package io.memberlist.simulator.campaign;

import org.jspecify.annotations.NullMarked;
