/**
 * Random campaigns: a cluster of random size suffers random faults, and must converge in time after
 * they end. A seed determines everything, so any failure can be replayed.
 *
 * <p>Start at {@link io.memberlist.simulator.campaign.CampaignRun}, which checks the member list.
 *
 * <p>{@link io.memberlist.simulator.campaign.ApplicationCampaign} checks what is built on it. It
 * runs a {@link io.memberlist.simulator.campaign.Scenario}, which installs an application in each
 * {@link io.memberlist.simulator.campaign.Instance}, under chosen kinds of {@link
 * io.memberlist.simulator.campaign.Fault}. A {@link io.memberlist.simulator.campaign.Deployment}
 * starts and ends the processes, and also serves tests that script their own faults.
 */
@NullMarked
package io.memberlist.simulator.campaign;

import org.jspecify.annotations.NullMarked;
